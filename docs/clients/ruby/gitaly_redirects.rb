# frozen_string_literal: true

require 'google/protobuf'
require 'grpc'

# Lets gRPC calls follow the redirects of a gitaly-gossip cluster: each call reaches a node that keeps its repository in
# the cache. Threads may share an object of this class.
class GitalyRedirects
  # Is in the error of a write whose answer was lost. The write may have been applied: read the repository.
  module UnknownOutcome; end

  # What protoc makes of redirect.proto. The pool is separate, so that a program may load its own copy.
  POOL = Google::Protobuf::DescriptorPool.new
  POOL.add_serialized_file("\n\x1Fgitaly_gossip/v1/redirect.proto\x12\x10gitaly_gossip.v1\"\xC4\x01\n\rRedirectError\x12=\n\x06owners" \
    "\x18\x01 \x03(\v2%.gitaly_gossip.v1.RedirectError.OwnerR\x06owners\x12)\n\x10ring_fingerprint\x18\x02 \x01(\tR\x0FringFingerprint" \
    "\x1AI\n\x05Owner\x12\x12\n\x04node\x18\x01 \x01(\tR\x04node\x12\x18\n\aaddress\x18\x02 \x01(\tR\aaddress\x12\x12\n\x04zone" \
    "\x18\x03 \x01(\tR\x04zoneb\x06proto3".b)
  Owner, RedirectError = %w[RedirectError.Owner RedirectError].map { |name| POOL.lookup("gitaly_gossip.v1.#{name}").msgclass }

  # Methods that change nothing. A method that is missing here counts as a write.
  READS = %r{/(Calculate|Check|Commit(?!L)|Count|Diff|Disk|Filter|Find(?!MissingLfs)|Get|Has|InfoRefs|Last|List|Object|
              PostUpload|Range|Raw|Readiness|RefE|Repository|Search|Server|SSHUpload|Tree)\w*\z}x.freeze

  # What finds hosts that drop packets, and nodes that are back.
  CHANNEL_ARGS = { 'grpc.keepalive_time_ms' => 10_000, 'grpc.keepalive_timeout_ms' => 10_000,
                   'grpc.initial_reconnect_backoff_ms' => 100, 'grpc.max_reconnect_backoff_ms' => 1000 }.freeze

  attr_reader :address

  # The arguments are those of a stub. They apply to all nodes.
  def initialize(address, credentials, channel_args: {}, **options)
    @address = address
    @credentials = credentials
    @channel_args = CHANNEL_ARGS.merge(channel_args)
    @options = options
    @lock = Mutex.new
    @channels = {}
    @owners = {}
  end

  # Makes a stub, for example of Gitaly::RefService::Stub, whose calls follow redirects.
  def stub(stub_class)
    cluster = self
    stub = stub_class.new(@address, @credentials, channel_override: channel(@address), **@options)
    stub.define_singleton_method(:new_active_call) do |method, marshal, unmarshal, deadline: nil, parent: nil, credentials: nil|
      deadline ||= GRPC::Core::TimeConsts.from_relative_time(@timeout)
      Call.new(cluster, method, [marshal, unmarshal], deadline, parent, credentials)
    end
    stub
  end

  def channel(address)
    @lock.synchronize do
      @channels.shift if @channels.size >= 128 && !@channels.key?(address) # a running call keeps its channel
      @channels[address] ||= GRPC::ClientStub.setup_channel(nil, address, @credentials, @channel_args.dup)
    end
  end

  # Closes all connections. Calls that still run fail.
  def close
    @lock.synchronize { @channels.each_value(&:close).clear }
  end

  def owners(key)
    @lock.synchronize { @owners.fetch(key, []) }
  end

  # Another fingerprint means that every repository may have other owners now.
  def remember(key, owners, fingerprint)
    @lock.synchronize do
      @owners.clear if fingerprint != @fingerprint || @owners.size >= 10_000
      @fingerprint = fingerprint
      @owners[key] = owners
    end
  end

  def forget(key)
    @lock.synchronize { @owners.delete(key) }
  end

  # A call to one node after the other. A stub uses it like a GRPC::ActiveCall.
  class Call
    include GRPC::Core::CallOps
    include GRPC::Core::ConnectivityStates

    attr_reader :deadline, :metadata, :status, :trailing_metadata

    def initialize(cluster, method, codec, deadline, parent, credentials)
      @cluster = cluster
      @method = method
      @marshal, @unmarshal = codec
      @deadline = deadline
      @parent = parent
      @credentials = credentials
      @to_send = { 'gitaly-redirect' => 'follow' }
    end

    def interceptable
      GRPC::ActiveCall::InterceptableView.new(self)
    end

    def operation
      GRPC::ActiveCall::Operation.new(self)
    end

    def merge_metadata_to_send(metadata)
      @to_send.merge!(metadata)
    end

    def cancel
      @cancelled = true
      @core&.cancel
    end

    def cancelled?
      @cancelled == true
    end

    def request_response(request, metadata: {})
      server_streamer(request, metadata: metadata).to_a.last
    end

    def client_streamer(requests, metadata: {})
      bidi_streamer(requests, metadata: metadata).to_a.last
    end

    def server_streamer(request, metadata: {}, &block)
      return to_enum(:server_streamer, request, metadata: metadata) unless block

      run(request, metadata, &block)
    end

    def bidi_streamer(requests, metadata: {}, &block)
      return to_enum(:bidi_streamer, requests, metadata: metadata) unless block

      @requests = Requests.new(requests, @marshal)
      run(@requests.first, metadata, &block)
    ensure
      @requests&.accept(nil)
    end

    private

    # Tries one node after the other, until one has served the call or the caller must get an error.
    def run(first, metadata, &block)
      repository = GitalyRedirects.repository_in(first)
      route = Route.new(@cluster, repository, READS.match?(@method), !@requests.nil?)
      loop do
        channel = @cluster.channel(route.next)
        @status = @sent = @accepted = @received = nil
        error = try(channel, first, @to_send.merge(metadata, 'gitaly-redirect-hops' => route.hops.to_s), &block)
        return if error.nil?
        raise error if @cancelled

        route.failed(error, sent: @sent, accepted: @accepted, received: @received)
      end
    end

    # Calls one node. Returns the error, if there is one.
    def try(channel, first, metadata)
      return GRPC::Unavailable.new('the node accepts no connection') unless connected?(channel)

      @sent = true
      @core = channel.create_call(@parent, nil, @method, nil, @deadline)
      @core.set_credentials!(@credentials) if @credentials
      @core.cancel if @cancelled
      send_first(@marshal.call(first), metadata)
      while (message = batch(RECV_MESSAGE)&.message)
        @received = true
        yield @unmarshal.call(message)
      end
      finish
    ensure
      @core&.cancel if @status.nil?
    end

    def send_first(message, metadata)
      operations = { SEND_INITIAL_METADATA => metadata, SEND_MESSAGE => message }
      operations[SEND_CLOSE_FROM_CLIENT] = nil unless @requests
      batch(operations)
      @metadata = batch(RECV_INITIAL_METADATA)&.metadata || {}
      # A call that ends before a handler begins has trailers only.
      @accepted = !@metadata.empty?
      @requests&.accept(@core) if @accepted
    end

    def finish
      @status = batch(RECV_STATUS_ON_CLIENT).status
      @trailing_metadata = @status.metadata
      raise @requests.error if @requests&.error
      return if @status.code.zero?

      GRPC::BadStatus.new_status_exception(@status.code, @status.details, @status.metadata, @status.debug_error_string)
    end

    # Returns nil if the call has ended before.
    def batch(operations)
      @core.run_batch(operations.is_a?(Hash) ? operations : { operations => nil })
    rescue GRPC::Core::CallError
      nil
    end

    def connected?(channel)
      limit = Time.now + 3
      limit = @deadline if @deadline.is_a?(Time) && @deadline < limit
      until (state = channel.connectivity_state(true)) == READY
        return false if state == TRANSIENT_FAILURE
        # After the caller's deadline, the call itself gives the right error.
        return limit == @deadline unless channel.watch_connectivity_state(state, limit)
      end
      true
    end
  end

  # Chooses the nodes for a call.
  class Route
    attr_reader :hops

    def initialize(cluster, repository, reads, streams)
      @cluster = cluster
      @key = [repository, reads] # reads are spread over the owners, writes all go to one
      @reads = reads
      @streams = streams # further requests follow the first one, and nobody keeps them
      @queue = cluster.owners(@key) | [cluster.address]
      @hops = 0
      @redirectors = []
      @failed = []
      @asked = []
    end

    # Returns an address.
    def next
      # Nodes that redirected the call are alive, and each serves it after two hops.
      @queue, @redirectors, @hops = @redirectors, [], [@hops, 2].max if @queue.empty?
      raise @error if @queue.empty?

      @asked << @queue.first
      @queue.first
    end

    # Returns if the next node may get the call. Otherwise raises the error for the caller.
    def failed(error, sent:, accepted:, received:)
      redirect = GitalyRedirects.redirect_in(error)
      return redirected(error, redirect) if redirect
      raise error unless [GRPC::Core::StatusCodes::UNAVAILABLE, GRPC::Core::StatusCodes::CANCELLED].include?(error.code)

      by_node = error.metadata.key?('gitaly-node')
      untouched = !sent || (!accepted && (by_node || @streams))
      repeatable = @reads && !received && !(@streams && accepted)
      error.extend(UnknownOutcome) unless untouched || by_node || @reads
      @cluster.forget(@key)
      raise error unless untouched || repeatable

      @failed << @queue.shift
      @error = GRPC::Unavailable.new("asked #{@asked.join(', ')}: #{error.details}", error.metadata)
    end

    private

    def redirected(error, redirect)
      raise error if (@hops += 1) > 5

      owners = redirect.owners.map { |owner| owner.address.sub(%r{\A\w+://}, '') }
      @cluster.remember(@key, owners, redirect.ring_fingerprint)
      @redirectors.unshift(@queue.first)
      @queue = owners - @failed
    end
  end

  # Reads requests in a thread of its own. Sends those after the first when a node has accepted the call.
  class Requests
    attr_reader :error

    def initialize(requests, marshal)
      @found = Queue.new
      @node = Queue.new
      Thread.new { send_all(requests, marshal) }
    end

    def first
      request = @found.pop
      raise @error || ArgumentError.new('a call needs a first request') if request.nil?

      request
    end

    # Without a call, there is nothing more to send.
    def accept(core)
      @node << core
    end

    private

    def send_all(requests, marshal)
      requests.each do |request|
        if @core
          @core.run_batch(GRPC::Core::CallOps::SEND_MESSAGE => marshal.call(request))
        else
          @found << request
          return if (@core = @node.pop).nil?
        end
      end
      @core&.run_batch(GRPC::Core::CallOps::SEND_CLOSE_FROM_CLIENT => nil)
    rescue GRPC::Core::CallError
      # The call has ended.
    rescue Exception => e # the caller gets every error, as if there were no thread
      @error = e
      @core&.cancel
    ensure
      @found << nil
    end
  end

  # Other errors have no such detail.
  def self.redirect_in(error)
    detail = error.to_rpc_status&.details&.find { |any| any.type_url.end_with?('/gitaly_gossip.v1.RedirectError') }
    detail && RedirectError.decode(detail.value)
  end

  # Returns a key for the first repository in a request; nil if there is none.
  def self.repository_in(message)
    return "#{message.storage_name}:#{message.relative_path}" if message.class.descriptor.name == 'gitaly.Repository'

    message.class.descriptor.each do |field|
      inner = message[field.name] if field.type == :message && field.label != :repeated
      key = repository_in(inner) if inner
      return key if key
    end
    nil
  end
end
