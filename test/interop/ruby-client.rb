# frozen_string_literal: true

# Makes the calls on stdin, one JSON object in each line, through the initializer in docs/clients/ruby, and prints their answers. It takes and
# gives the same as `gitaly-client call`.

require 'json'
require 'openssl'
require 'grpc'
%w[any descriptor duration empty timestamp wrappers].each { |name| require "google/protobuf/#{name}_pb" }
%w[error_details status].each { |name| require "google/rpc/#{name}_pb" }

descriptors = File.binread(File.join(__dir__, '../../proto/descriptors.binpb'))
FILES = Google::Protobuf::FileDescriptorSet.decode(descriptors).file.reject { |file| file.name.start_with?('google/') }
POOL = Google::Protobuf::DescriptorPool.generated_pool
FILES.each { |file| POOL.add_serialized_file(Google::Protobuf::FileDescriptorProto.encode(file)) }

def message_class(type_name)
  POOL.lookup(type_name.delete_prefix('.')).msgclass
end

# Generated code does this for each message too.
def make_classes(types, parent)
  types.each do |type|
    message_class("#{parent}.#{type.name}") unless type.options&.map_entry
    make_classes(type.nested_type, "#{parent}.#{type.name}")
  end
end
FILES.each { |file| make_classes(file.message_type, file.package) }

def service(name)
  FILES.flat_map { |file| file.service.to_a }.find { |service| service.name == name }
end

# What the generated code for a service has.
def service_stub_class(name)
  Class.new do
    include GRPC::GenericService
    self.marshal_class_method = :encode
    self.unmarshal_class_method = :decode
    self.service_name = "gitaly.#{name}"
    service(name)['method'].each do |method|
      types = [[method.input_type, method.client_streaming], [method.output_type, method.server_streaming]]
      rpc(method.name, *types.map { |type, many| many ? stream(message_class(type)) : message_class(type) })
    end
  end.rpc_stub_class
end

def token
  seconds = Time.now.to_i.to_s
  "Bearer v2.#{OpenSSL::HMAC.hexdigest('SHA256', ENV.fetch('GITALY_SECRET'), seconds)}.#{seconds}"
end

# Stand-ins for what the initializer uses of Rails and GitLab.
module Rails
  def self.application = self
  def self.config = self
  def self.to_prepare = yield
end

module Gitlab
  module GitalyClient
    def self.stub(_name, storage) = raise("#{storage} was left to GitLab")
    def self.clear_stubs! = nil
    def self.stub_class(name) = service_stub_class(name)
    def self.stub_address(_storage) = ENV.fetch('GITALY_ADDRESS').delete_prefix('tcp://')
    def self.stub_creds(_storage) = :this_channel_is_insecure
    def self.channel_args(_storage) = { 'grpc.keepalive_time_ms': 20_000 }
    def self.interceptors = []
  end
end

ENV['GITALY_GOSSIP_STORAGES'] = 'other, default'
require_relative '../../docs/clients/ruby/gitlab_initializer'

def answer(service_name, method_name, texts)
  method = service(service_name)['method'].find { |candidate| candidate.name == method_name }
  requests = texts.map { |text| message_class(method.input_type).decode_json(JSON.generate(text)) }
  stub = Gitlab::GitalyClient.stub(service_name, 'default')
  responses = stub.public_send(GRPC::GenericService.underscore(method_name), method.client_streaming ? requests : requests.first,
                               metadata: { 'authorization' => token }, deadline: Time.now + 60)
  responses = [responses] unless method.server_streaming
  { code: 'OK', message: '', responses: responses.map { |response| JSON.parse(response.to_json) } }
rescue GRPC::BadStatus => e
  { code: e.class.name.split('::').last, message: e.details }
end

# As before a fork.
Gitlab::GitalyClient.stub('RefService', 'default')
Gitlab::GitalyClient.clear_stubs!
$stdout.sync = true
$stdin.each_line do |line|
  asked = JSON.parse(line)
  puts JSON.generate(answer(*asked['Method'].split('.'), asked['Requests']))
end
