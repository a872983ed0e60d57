package io.gossip.spring;

import io.gossip.netty.AddressPreference;
import io.gossip.netty.TransportType;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Settings of the node in {@code gossip.*}. The settings of the protocol are in {@link
 * GossipSwimProperties}, those of the service in {@link GossipInstanceProperties}.
 *
 * @param enabled Whether the application starts a gossip node.
 * @param clusterName Name of the cluster. The node drops packets of other clusters and counts them.
 * @param nodeId Unique id of the node. The name of the application and 8 random characters unless
 *     set.
 * @param seeds Comma-separated list of host[:port], or of DNS names of services, where the node
 *     asks to join the cluster. Empty for the first node.
 * @param profile Preset of the protocol timers: local for one machine, lan for one data centre, wan
 *     for the internet.
 * @param bind Address and port on which the node listens.
 * @param advertise Address and port that the node announces to other members.
 * @param transport Network transport.
 * @param encryption Encryption of packets and TCP connections.
 * @param ssl TLS of TCP connections.
 * @param identity Signatures of members.
 * @param security Rules for all packets and connections.
 * @param join How the node joins the cluster.
 * @param status What decides the status of the service.
 * @param shutdown How the application leaves the cluster.
 * @param discovery Discovery clients of Spring Cloud.
 * @param loadbalancer Load balancer of Spring Cloud.
 * @param events Application events.
 * @param health Health indicator.
 * @param metrics Meters.
 * @param dashboard Web page that shows the cluster.
 */
@ConfigurationProperties("gossip")
public record GossipProperties(
    @DefaultValue("true") boolean enabled,
    @DefaultValue("default") String clusterName,
    @Nullable String nodeId,
    @DefaultValue List<String> seeds,
    @DefaultValue("lan") Profile profile,
    @DefaultValue Bind bind,
    @DefaultValue Advertise advertise,
    @DefaultValue Transport transport,
    @DefaultValue Encryption encryption,
    @DefaultValue Ssl ssl,
    @DefaultValue Identity identity,
    @DefaultValue Security security,
    @DefaultValue Join join,
    @DefaultValue Status status,
    @DefaultValue Shutdown shutdown,
    @DefaultValue Discovery discovery,
    @DefaultValue Loadbalancer loadbalancer,
    @DefaultValue Events events,
    @DefaultValue Health health,
    @DefaultValue Metrics metrics,
    @DefaultValue Dashboard dashboard) {

  /** Presets of the protocol's timers. */
  public enum Profile {
    /** Members on one machine. */
    LOCAL,
    /** Members in one data-centre network. */
    LAN,
    /** Members that talk over the internet. */
    WAN
  }

  /**
   * Address and port on which the node listens.
   *
   * @param host Address to listen on. All addresses unless set, or loopback without a key.
   * @param port UDP and TCP port to listen on. 0 for any free port.
   * @param portAttempts Number of consecutive ports to try if the first one is in use. 20 if no
   *     port is set, and localhost is the only seed or all seeds come from sources, so that
   *     applications on one machine find each other.
   */
  public record Bind(
      @Nullable InetAddress host,
      @DefaultValue("7946") int port,
      @DefaultValue("1") int portAttempts) {}

  /**
   * Address and port that the node announces to other members.
   *
   * @param host Address or host name to announce. The node chooses an address unless set.
   * @param port Port to announce if ports are mapped. The port on which the node listens unless
   *     set.
   * @param preferredNetworks Comma-separated list of networks (CIDR) in order of preference, IPv4
   *     or IPv6. spring.cloud.inetutils.preferred-networks unless set.
   * @param ignoredInterfaces Comma-separated list of regular expressions for network interfaces
   *     whose addresses are not announced, in addition to
   *     spring.cloud.inetutils.ignored-interfaces.
   * @param family Kind of address to announce: auto, ipv4 or ipv6.
   */
  public record Advertise(
      @Nullable String host,
      @Nullable Integer port,
      @DefaultValue List<String> preferredNetworks,
      @DefaultValue({
            "docker.*",
            "podman.*",
            "cni.*",
            "veth.*",
            "br-.*",
            "virbr.*",
            "vboxnet.*",
            "utun.*"
          })
          List<String> ignoredInterfaces,
      @DefaultValue("auto") AddressPreference.Family family) {}

  /**
   * Network transport.
   *
   * @param type Netty transport: nio, epoll, or auto for epoll if it is available and the JVM
   *     allows native access.
   * @param maxPacketSize Largest size of a datagram with encryption, without the headers of UDP and
   *     IP. 1400B unless set.
   */
  public record Transport(
      @DefaultValue("auto") TransportType type, @Nullable DataSize maxPacketSize) {}

  /**
   * Encryption of packets and TCP connections.
   *
   * @param keys Comma-separated list of at most four keys in Base64, of 16, 24 or 32 bytes each.
   *     The node encrypts packets and TCP connections with the first key and accepts all. Without a
   *     key, the node stays on its machine.
   * @param verifyIncoming Whether to refuse packets and connections without encryption. False only
   *     while a running cluster changes to encryption.
   * @param verifyOutgoing Whether to encrypt own packets and connections. False only while a
   *     running cluster changes to encryption.
   * @param retireAfter How long a key that was removed from the list is still accepted after its
   *     last use.
   */
  public record Encryption(
      @DefaultValue List<String> keys,
      @DefaultValue("true") boolean verifyIncoming,
      @DefaultValue("true") boolean verifyOutgoing,
      @DefaultValue("10m") Duration retireAfter) {

    /** Without the keys. */
    @Override
    public String toString() {
      return "Encryption[keys=" + keys.size() + ", retireAfter=" + retireAfter + "]";
    }
  }

  /**
   * TLS of TCP connections.
   *
   * @param bundle Name of the SSL bundle with the certificate of this node and the trusted
   *     certificates. Can be reloaded. TCP connections have no TLS unless set.
   * @param clientAuth Whether a member that opens a connection must show a certificate: need or
   *     none.
   * @param verifyIncoming Whether to refuse connections without TLS. False only while a running
   *     cluster changes to TLS.
   * @param verifyOutgoing Whether to open own connections with TLS. False only while a running
   *     cluster changes to TLS.
   * @param peerNames Comma-separated list of names. A member's certificate must have one of them as
   *     subject alternative name. A star can replace the first label. Any trusted certificate
   *     unless set.
   * @param verifyNodeIdentity Whether the certificate of a joining node must have its node id as
   *     subject alternative name, with or without the random characters at the end.
   */
  public record Ssl(
      @Nullable String bundle,
      @DefaultValue("need") ClientAuth clientAuth,
      @DefaultValue("true") boolean verifyIncoming,
      @DefaultValue("true") boolean verifyOutgoing,
      @DefaultValue List<String> peerNames,
      @DefaultValue("false") boolean verifyNodeIdentity) {}

  /** Whether a member that opens a connection shows a certificate. */
  public enum ClientAuth {
    /** It must show a trusted certificate. */
    NEED,
    /** It shows none; only the member that accepts the connection does. */
    NONE
  }

  /**
   * Signatures of members.
   *
   * @param sign Whether the node signs what it says about itself and others, so that other members
   *     cannot forge it.
   * @param bundle Name of the SSL bundle with the Ed25519 key for signatures. A new key at each
   *     start unless set.
   * @param verifyIncoming Whether to refuse members that do not sign. False only while a running
   *     cluster changes to signatures.
   */
  public record Identity(
      @DefaultValue("false") boolean sign,
      @Nullable String bundle,
      @DefaultValue("true") boolean verifyIncoming) {}

  /**
   * Rules for all packets and connections.
   *
   * @param require Whether the start fails unless all packets are encrypted, also on loopback and
   *     with insecure.
   * @param insecure Whether a node without a key may form a cluster with other machines. Each
   *     process that reaches its port can then join and get calls.
   * @param allowedNetworks Comma-separated list of networks (CIDR) from which the node accepts
   *     packets and connections. All unless set.
   */
  public record Security(
      @DefaultValue("false") boolean require,
      @DefaultValue("false") boolean insecure,
      @DefaultValue List<String> allowedNetworks) {}

  /**
   * How the node joins the cluster.
   *
   * @param timeout Longest wait for the answer of one seed, and for each further part of its list
   *     of members. 5s unless set.
   * @param retryInitial First pause after all seeds were tried without success. 500ms unless set.
   * @param retryMax Longest pause between attempts, which never end. 30s unless set.
   * @param failFast Whether the start of the application fails if the cluster is not found within
   *     startup-timeout.
   * @param startupTimeout How long the start of the application waits for the cluster. 0 does not
   *     wait, or with fail-fast waits for the time of one attempt. 1s without a web server unless
   *     set, because runners may call services. Unless it is set, a node that is alone waits 500ms
   *     to be found, except with the seed localhost and no port.
   * @param minMembers Number of members, this one included, for which the start of the application
   *     waits. Above 1, it waits for up to 10s, unless startup-timeout or fail-fast is set.
   */
  public record Join(
      @Nullable Duration timeout,
      @Nullable Duration retryInitial,
      @Nullable Duration retryMax,
      @DefaultValue("false") boolean failFast,
      @DefaultValue("0s") Duration startupTimeout,
      @DefaultValue("1") int minMembers) {}

  /**
   * What decides the status of the service.
   *
   * @param readiness Whether the readiness state of the application sets the status to UP or
   *     OUT_OF_SERVICE. If not, the service is UP as soon as it is announced.
   * @param healthGroup Name of a health group that decides the status while the application is
   *     ready. Needs the health endpoint.
   * @param healthInterval Time between two checks of the health group.
   */
  public record Status(
      @DefaultValue("true") boolean readiness,
      @Nullable String healthGroup,
      @DefaultValue("5s") Duration healthInterval) {}

  /**
   * How the application leaves the cluster.
   *
   * @param drainDelay How long a stopping application still answers calls after it has told the
   *     others that it leaves. 200ms to 5s unless set, depending on the number of members.
   * @param leaveTimeout Longest time to wait until the other members know that this node has left.
   *     3s unless set.
   */
  public record Shutdown(@Nullable Duration drainDelay, @Nullable Duration leaveTimeout) {}

  /**
   * Discovery clients of Spring Cloud.
   *
   * @param enabled Whether to provide discovery clients.
   * @param order Position among the discovery clients. Lower values come first.
   * @param includeSelf Whether the application also finds and calls its own instance.
   * @param includeSuspect Whether discovery clients return instances that are under suspicion.
   * @param merge Whether the application also finds and calls instances that only another registry
   *     knows, such as Eureka or Consul.
   * @param heartbeat Heartbeat events for changed services.
   */
  public record Discovery(
      @DefaultValue("true") boolean enabled,
      @DefaultValue("0") int order,
      @DefaultValue("true") boolean includeSelf,
      @DefaultValue("true") boolean includeSuspect,
      @DefaultValue("true") boolean merge,
      @DefaultValue Heartbeat heartbeat) {}

  /**
   * Heartbeat events for changed services.
   *
   * @param enabled Whether to publish a HeartbeatEvent when services have changed.
   * @param debounce Time without further changes before a HeartbeatEvent is published.
   * @param maxDelay Longest time from a change to the HeartbeatEvent, even if changes continue.
   */
  public record Heartbeat(
      @DefaultValue("true") boolean enabled,
      @DefaultValue("100ms") Duration debounce,
      @DefaultValue("1s") Duration maxDelay) {}

  /**
   * Load balancer of Spring Cloud.
   *
   * @param enabled Whether the load balancer uses the current view of the node.
   * @param suspect Whether to call instances that are under suspicion: include, or avoid as long as
   *     there are others.
   * @param flapDamping Flap damping of instances that fail and return often.
   * @param bypassCache Whether to keep instances of the cluster out of the load balancer's cache,
   *     even if your own list of instances uses it.
   * @param feedback Quarantine of instances at which calls fail.
   * @param strategy How an instance is chosen: round-robin, or least-busy by calls under way and
   *     recent answer times. Your own load balancer has priority.
   * @param loadNumber Name of the number in which instances announce their load. least-busy uses it
   *     for instances that it has not called for 10s.
   * @param repeatUnsentCalls Whether a call that got no connection goes to another instance. A POST
   *     or PATCH does so only with a proof that no server has received it.
   * @param retryBrokenCalls Whether a GET, HEAD or OPTIONS whose connection breaks before the
   *     answer is retried once at another instance, and a PUT or DELETE on the connection to a
   *     former process. Needs repeat-unsent-calls.
   * @param endLostCalls Whether a call that waits for a vanished host is aborted.
   * @param endLostCallsAfter How long a host must be silent before the calls that wait for it are
   *     aborted.
   * @param slowStart How long a new instance gets fewer calls while it is slower than the others. 0
   *     turns this off.
   * @param zoneSpillOver Whether zone-preference also calls other zones while the instances of this
   *     one fail or are overloaded.
   * @param avoidInLists Whether a load balancer of your own class does not get instances that are
   *     in quarantine, are suspected or flap. Only for one that can take any instance.
   * @param trustLaneHeader Whether the header Gossip-Lane of a request counts. If not, it is
   *     removed. Unless set, false in a gateway and true elsewhere.
   */
  public record Loadbalancer(
      @DefaultValue("true") boolean enabled,
      @DefaultValue("avoid") Suspect suspect,
      @DefaultValue FlapDamping flapDamping,
      @DefaultValue("true") boolean bypassCache,
      @DefaultValue Feedback feedback,
      @DefaultValue("round-robin") Strategy strategy,
      @Nullable String loadNumber,
      @DefaultValue("true") boolean repeatUnsentCalls,
      @DefaultValue("true") boolean retryBrokenCalls,
      @DefaultValue("true") boolean endLostCalls,
      @DefaultValue("20s") Duration endLostCallsAfter,
      @DefaultValue("1m") Duration slowStart,
      @DefaultValue("true") boolean zoneSpillOver,
      @DefaultValue("false") boolean avoidInLists,
      @Nullable Boolean trustLaneHeader) {}

  /** How the load balancer chooses an instance. */
  public enum Strategy {
    /** Each in turn. */
    ROUND_ROBIN,
    /** The less busy of two random instances. */
    LEAST_BUSY
  }

  /**
   * Quarantine of instances at which calls fail.
   *
   * @param enabled Whether failed and waiting calls put an instance into quarantine, and let the
   *     cluster probe it at once.
   * @param quarantine Length of the first quarantine of an instance. Each further failure doubles
   *     it, up to 16 times this value.
   * @param minWait How long a call can wait for an answer before its instance goes into quarantine.
   *     Longer for instances that usually answer slowly. 0 turns this off.
   * @param phiThreshold Value of phi at which waiting calls put an instance into quarantine, 1 to
   *     100. Phi is a logarithm to base 10: at 8, the chance of such a wait is 1 in 100 million.
   * @param errors Whether an instance goes into quarantine if it has far more errors or timeouts
   *     than the others.
   * @param overload Whether an instance gets fewer calls while they queue up in it.
   */
  public record Feedback(
      @DefaultValue("true") boolean enabled,
      @DefaultValue("2s") Duration quarantine,
      @DefaultValue("300ms") Duration minWait,
      @DefaultValue("8") double phiThreshold,
      @DefaultValue("true") boolean errors,
      @DefaultValue("true") boolean overload) {}

  /**
   * Instances that fail and return often. The flap score of an instance rises by 1000 when it
   * returns after it was declared dead, by 500 when it restarts after a crash, and by 250 when a
   * suspicion was wrong.
   *
   * @param enabled Whether instances that fail and return often get no calls while enough others
   *     remain.
   * @param halfLife Time in which a flap score halves.
   * @param suppress Flap score above which an instance is avoided.
   * @param reuse Flap score at which an instance is called normally again.
   * @param maxSuppress Longest time for which an instance is avoided after its latest return.
   */
  public record FlapDamping(
      @DefaultValue("true") boolean enabled,
      @DefaultValue("5m") Duration halfLife,
      @DefaultValue("2000") int suppress,
      @DefaultValue("750") int reuse,
      @DefaultValue("20m") Duration maxSuppress) {}

  /** Whether instances under suspicion are called. */
  public enum Suspect {
    /** Only if there are no others. */
    AVOID,
    /** Like all others. */
    INCLUDE
  }

  /**
   * Application events.
   *
   * @param enabled Whether to publish application events.
   * @param suspicion Whether to publish an event when a member comes under suspicion and when it
   *     recovers.
   * @param queueCapacity Number of events that can wait for a slow listener. If there are more, one
   *     resync event replaces them.
   * @param history Number of changes that /actuator/gossipevents keeps, at most 10000. 0 keeps
   *     none.
   * @param batch Events that combine several changes.
   */
  public record Events(
      @DefaultValue("true") boolean enabled,
      @DefaultValue("false") boolean suspicion,
      @DefaultValue("10000") int queueCapacity,
      @DefaultValue("256") int history,
      @DefaultValue Batch batch) {}

  /**
   * Events that combine several changes.
   *
   * @param enabled Whether to publish a MembersChangedEvent in addition to the single events.
   * @param debounce Time without further changes before a MembersChangedEvent is published.
   * @param maxDelay Longest time from the first change to the MembersChangedEvent.
   * @param maxSize Largest number of changes in a MembersChangedEvent. A full one is published at
   *     once.
   */
  public record Batch(
      @DefaultValue("true") boolean enabled,
      @DefaultValue("100ms") Duration debounce,
      @DefaultValue("1s") Duration maxDelay,
      @DefaultValue("10000") int maxSize) {}

  /**
   * Health indicator.
   *
   * @param isolatedStatus Health status while the node has not joined or is isolated.
   * @param minMembers Number of members, this one included, below which health has the
   *     isolated-status.
   * @param degradedScore Local health score from which the health details call the node degraded.
   */
  public record Health(
      @DefaultValue("UNKNOWN") String isolatedStatus,
      @DefaultValue("1") int minMembers,
      @DefaultValue("4") int degradedScore) {}

  /**
   * Meters.
   *
   * @param services Whether to register a gauge for each service and status.
   * @param allSeries Whether each type of message, reason and problem has a series before it has
   *     occurred, so that a rate counts its first occurrence too.
   */
  public record Metrics(
      @DefaultValue("true") boolean services, @DefaultValue("false") boolean allSeries) {}

  /**
   * Web page that shows the cluster.
   *
   * @param enabled Whether to serve the dashboard as /actuator/gossipdashboard. The endpoint gossip
   *     must be exposed.
   */
  public record Dashboard(@DefaultValue("false") boolean enabled) {}
}
