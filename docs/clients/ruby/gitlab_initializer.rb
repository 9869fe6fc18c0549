# frozen_string_literal: true

# A Rails initializer that makes GitLab follow the redirects of a gitaly-gossip cluster. GITALY_GOSSIP_STORAGES names the
# storages that are such clusters, separated by commas. The others keep GitLab's own stubs.

require_relative 'gitaly_redirects'

# Overrides two methods of Gitlab::GitalyClient.
module GitalyRedirectsInGitlab
  STORAGES = ENV.fetch('GITALY_GOSSIP_STORAGES', '').split(',').map(&:strip).freeze
  LOCK = Mutex.new

  def stub(name, storage)
    return super unless STORAGES.include?(storage)

    LOCK.synchronize do
      @redirect_stubs ||= {}
      @redirect_stubs[[name, storage]] ||= redirect_cluster(storage).stub(stub_class(name))
    end
  end

  # Also closes the channels to the owners, which a forked child could not use.
  def clear_stubs!
    LOCK.synchronize do
      @redirect_clusters&.each_value(&:close)
      @redirect_clusters = @redirect_stubs = nil
    end
    super
  end

  private

  def redirect_cluster(storage)
    @redirect_clusters ||= {}
    @redirect_clusters[storage] ||= GitalyRedirects.new(
      stub_address(storage), stub_creds(storage), channel_args: channel_args(storage).transform_keys(&:to_s), interceptors: interceptors
    )
  end
end

Rails.application.config.to_prepare { Gitlab::GitalyClient.singleton_class.prepend(GitalyRedirectsInGitlab) }
