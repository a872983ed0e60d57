package io.gossip.spring.loadbalancer.grpc;

import io.gossip.spring.lane.Lane;
import io.gossip.spring.lane.LaneHeader;
import io.grpc.ClientCall;
import io.grpc.ForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;

/**
 * Takes the lane from a gRPC call to the threads that serve it, and from there to further calls.
 */
final class GrpcLanes {

  static final Metadata.Key<String> HEADER =
      Metadata.Key.of(Lane.HEADER, Metadata.ASCII_STRING_MARSHALLER);

  private GrpcLanes() {}

  /** Returns a call that names the lane of this thread, unless the application names one. */
  static <Q, A> ClientCall<Q, A> naming(ClientCall<Q, A> call) {
    String lane = Lane.current();
    return lane == null
        ? call
        : new ForwardingClientCall.SimpleForwardingClientCall<>(call) {
          @Override
          public void start(Listener<A> answers, Metadata headers) {
            if (!headers.containsKey(HEADER)) {
              headers.put(HEADER, lane);
            }
            super.start(answers, headers);
          }
        };
  }

  /** Starts to serve a call, in its lane if it has one. */
  static <Q, A> ServerCall.Listener<Q> serve(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next, LaneHeader lanes) {
    String lane = lanes.read(headers.get(HEADER));
    if (lane == null) {
      headers.discardAll(HEADER);
      return next.startCall(call, headers);
    }
    String former = Lane.swap(lane);
    try {
      return new InLane<>(next.startCall(call, headers), lane);
    } finally {
      Lane.swap(former);
    }
  }

  /** Each event may come in another thread. */
  private static final class InLane<Q> extends ServerCall.Listener<Q> {

    private final ServerCall.Listener<Q> service;
    private final String lane;

    InLane(ServerCall.Listener<Q> service, String lane) {
      this.service = service;
      this.lane = lane;
    }

    @Override
    public void onMessage(Q message) {
      run(() -> service.onMessage(message));
    }

    @Override
    public void onHalfClose() {
      run(service::onHalfClose);
    }

    @Override
    public void onCancel() {
      run(service::onCancel);
    }

    @Override
    public void onComplete() {
      run(service::onComplete);
    }

    @Override
    public void onReady() {
      run(service::onReady);
    }

    private void run(Runnable event) {
      String former = Lane.swap(lane);
      try {
        event.run();
      } finally {
        Lane.swap(former);
      }
    }
  }
}
