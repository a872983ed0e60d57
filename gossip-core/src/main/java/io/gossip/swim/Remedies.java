package io.gossip.swim;

/** Advice that both the engine and the sockets give. */
public final class Remedies {
  /** The advice for a cluster behind a service mesh. */
  public static final String EXCLUDE_FROM_MESH =
      "Exclude the gossip port from the mesh in both directions: annotate the pods with"
          + " traffic.sidecar.istio.io/excludeInboundPorts and excludeOutboundPorts (Istio), or"
          + " config.linkerd.io/skip-inbound-ports and skip-outbound-ports (Linkerd)";

  private Remedies() {}
}
