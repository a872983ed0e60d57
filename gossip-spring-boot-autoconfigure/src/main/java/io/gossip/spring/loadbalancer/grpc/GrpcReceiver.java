package io.gossip.spring.loadbalancer.grpc;

import io.gossip.spring.addressee.Addressee;
import io.gossip.spring.addressee.AddresseeCheck;
import io.gossip.spring.discovery.WebAddress;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerBuilder;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;

/** Reads the addressee and the lane of each call of a gRPC server. */
public final class GrpcReceiver implements ServerInterceptor {

  private static final Metadata.Key<String> REFUSED =
      Metadata.Key.of(Addressee.REFUSED, Metadata.ASCII_STRING_MARSHALLER);

  private final AddresseeCheck check;

  private GrpcReceiver(AddresseeCheck check) {
    this.check = check;
  }

  /** Lets a server check each call before the interceptors that it has so far, and its services. */
  public static void addTo(ServerBuilder<?> server, AddresseeCheck check) {
    server.intercept(new GrpcReceiver(check));
    check.announce(Addressee.Server.GRPC);
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    String header = headers.get(ChannelAddressees.HEADER);
    if (header == null) {
      return GrpcLanes.serve(call, headers, next, check.lanes());
    }
    headers.discardAll(ChannelAddressees.HEADER);
    Addressee addressee = new Addressee(header);
    if (!check.refuses(
        addressee,
        () -> WebAddress.ofSocket(call.getAttributes().get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR)))) {
      return GrpcLanes.serve(call, headers, next, check.lanes());
    }
    Metadata trailers = new Metadata();
    trailers.put(
        REFUSED, addressee.mark("POST", "/" + call.getMethodDescriptor().getFullMethodName()));
    call.close(Status.UNAVAILABLE.withDescription(AddresseeCheck.REFUSAL), trailers);
    return new ServerCall.Listener<>() {};
  }
}
