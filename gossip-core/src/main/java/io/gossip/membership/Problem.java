package io.gossip.membership;

/**
 * Something that is wrong at a node and needs a person, as long as it lasts.
 *
 * @param kind the kind of problem
 * @param member the member concerned; the node itself unless the kind says otherwise
 * @param description what the node has observed, as a sentence without a full stop
 * @param remedy what to do, as a sentence without a full stop
 */
public record Problem(Kind kind, NodeId member, String description, String remedy) {

  /** Keeps both sentences on one line, because they quote names from the configuration. */
  public Problem {
    description = OneLine.of(description);
    remedy = OneLine.of(remedy);
  }

  /** The kinds of problems, the most serious first. Later versions may have more. */
  public enum Kind {
    /** Another process has the id of this node, which is therefore silent. */
    ID_CONFLICT,
    /** This process could not create a socket within the last minute. */
    NO_SOCKETS,
    /** No seed has accepted this node. */
    NOT_JOINED,
    /** Other members cannot reach this node at the address that it announces. */
    ADDRESS_UNREACHABLE,
    /** This node hears no other member. */
    ISOLATED,
    /** Many members went silent at the same time. */
    NETWORK_CUT,
    /** UDP does not work with another member; or with any, if this node is the member concerned. */
    UDP_BLOCKED,
    /** Another member answers over UDP, but no TCP connection reaches it. */
    TCP_BLOCKED,
    /**
     * Only small datagrams reach another member; or several, if this node is the member concerned.
     */
    LARGE_DATAGRAMS_LOST,
    /** The sidecar of a service mesh forwards the TCP connections of members. */
    SERVICE_MESH,
    /**
     * An error has stopped this node. It starts again by itself, or did so within the last minute.
     */
    NODE_FAILED,
    /** This process was paused within the last minute. */
    PAUSED,
    /** Other members declared this node dead within the last minute. */
    DECLARED_DEAD,
    /** This node has met a process at a reused address that may belong to another cluster. */
    KEPT_APART,
    /** A listener of the application does not return. */
    LISTENER_BLOCKED,
    /** The application does not become ready. */
    NOT_READY,
    /** The application calls a service that has no instance. Its name stands for the member. */
    NO_INSTANCE,
    /** All calls of the application to a service fail. Its name stands for the member. */
    SERVICE_FAILS,
    /** A version with a share has no working instance. Its service stands for the member. */
    SHARE_UNMET,
    /** Calls of the application do not reach another member. */
    CALLS_FAIL,
    /** Another member fails and returns again and again. */
    FLAPPING,
    /** This node has refused to publish a message in the last five minutes. */
    MESSAGES_REFUSED,
    /** The application has read a key of the settings in a way that no setting reaches. */
    SETTING_IGNORED
  }

  /** Returns description and remedy. */
  @Override
  public String toString() {
    return description + ". " + remedy;
  }
}
