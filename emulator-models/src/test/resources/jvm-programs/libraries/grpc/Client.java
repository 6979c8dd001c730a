import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.MethodDescriptor;
import io.grpc.ServerBuilder;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.concurrent.TimeUnit;

/** Pings the server by its entry's name; with the argument grpc, it is that server. */
public class Client {
  private static final MethodDescriptor.Marshaller<Boolean> EMPTY =
      new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(Boolean any) {
          return new ByteArrayInputStream(new byte[0]);
        }

        @Override
        public Boolean parse(InputStream any) {
          return true;
        }
      };

  private static final MethodDescriptor<Boolean, Boolean> PING =
      MethodDescriptor.newBuilder(EMPTY, EMPTY)
          .setType(MethodDescriptor.MethodType.UNARY)
          .setFullMethodName("pings/ping")
          .build();

  public static void main(String[] arguments) throws Exception {
    if (arguments[0].equals("grpc")) {
      serve();
    }
    ManagedChannel channel =
        ManagedChannelBuilder.forTarget("dns:///server:8080").usePlaintext().build();
    Requests.start(
        2,
        2000,
        () ->
            ClientCalls.blockingUnaryCall(
                channel, PING, CallOptions.DEFAULT.withDeadlineAfter(2, TimeUnit.SECONDS), true));
  }

  private static void serve() throws Exception {
    var answer =
        ServerCalls.<Boolean, Boolean>asyncUnaryCall(
            (ping, reply) -> {
              reply.onNext(ping);
              reply.onCompleted();
            });
    ServerBuilder.forPort(8080)
        .addService(ServerServiceDefinition.builder("pings").addMethod(PING, answer).build())
        .build()
        .start()
        .awaitTermination();
  }
}
