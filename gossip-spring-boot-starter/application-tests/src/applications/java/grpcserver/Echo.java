package grpcserver;

import io.grpc.BindableService;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.annotation.Bean;

/** An application with only a gRPC server. It calls the service that {@code --call} names. */
@SpringBootApplication
public class Echo {

  private static final MethodDescriptor<String, String> SAY =
      MethodDescriptor.newBuilder(new Text(), new Text())
          .setType(MethodDescriptor.MethodType.UNARY)
          .setFullMethodName("Echo/Say")
          .build();

  public static void main(String[] args) {
    SpringApplication.run(Echo.class, args);
  }

  @Bean
  BindableService service() {
    return () ->
        ServerServiceDefinition.builder("Echo")
            .addMethod(
                SAY,
                ServerCalls.asyncUnaryCall((text, answer) -> {
                  answer.onNext(text);
                  answer.onCompleted();
                }))
            .build();
  }

  @Bean
  @ConditionalOnProperty("call")
  ApplicationRunner call(DiscoveryClient discovery) {
    return arguments -> {
      ServiceInstance server =
          discovery.getInstances(arguments.getOptionValues("call").get(0)).get(0);
      ManagedChannel channel =
          ManagedChannelBuilder.forAddress(server.getHost(), server.getPort())
              .usePlaintext()
              .build();
      System.out.println(
          "answer: " + ClientCalls.blockingUnaryCall(channel, SAY, CallOptions.DEFAULT, "hello"));
      channel.shutdown();
    };
  }

  private static final class Text implements MethodDescriptor.Marshaller<String> {

    @Override
    public InputStream stream(String text) {
      return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String parse(InputStream bytes) {
      try {
        return new String(bytes.readAllBytes(), StandardCharsets.UTF_8);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
