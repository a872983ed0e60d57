package io.gossip.spring.loadbalancer.grpc;

import io.gossip.spring.addressee.Addressee;
import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientStreamTracer;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Map;

/**
 * Lets each call of one channel name its addressee. gRPC chooses the server below all interceptors,
 * so the header is added when the stream is created.
 */
final class ChannelAddressees extends ClientStreamTracer.Factory implements ClientInterceptor {

  static final Metadata.Key<String> HEADER =
      Metadata.Key.of(Addressee.HEADER, Metadata.ASCII_STRING_MARSHALLER);

  private volatile Map<InetSocketAddress, Addressee> byAddress = Map.of();

  void set(Map<InetSocketAddress, Addressee> addressees) {
    byAddress = addressees;
  }

  @Override
  public <Q, A> ClientCall<Q, A> interceptCall(
      MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
    return next.newCall(method, options.withStreamTracerFactory(this));
  }

  @Override
  public ClientStreamTracer newClientStreamTracer(
      ClientStreamTracer.StreamInfo info, Metadata unsent) {
    return new ClientStreamTracer() {
      @Override
      public void streamCreated(Attributes transport, Metadata headers) {
        SocketAddress server = transport.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        Addressee addressee = server == null ? null : byAddress.get(server);
        if (addressee != null) {
          headers.discardAll(HEADER);
          headers.put(HEADER, addressee.text());
        }
      }
    };
  }
}
