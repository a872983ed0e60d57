package io.gossip.swim;

/** Words for operators that both the engine and the sockets use. */
public final class Phrases {
  /** The beginning of a problem with a seed that runs, but does not accept this node. */
  public static final String REFUSED = "refused: ";

  /** The beginning of a problem with a seed that gave no reason. */
  public static final String CLOSED = "closed the connection";

  /** The advice for a cluster behind a service mesh. */
  public static final String EXCLUDE_FROM_MESH =
      "Exclude the gossip port from the mesh in both directions: annotate the pods with"
          + " traffic.sidecar.istio.io/excludeInboundPorts and excludeOutboundPorts (Istio), or"
          + " config.linkerd.io/skip-inbound-ports and skip-outbound-ports (Linkerd)";

  private Phrases() {}
}
