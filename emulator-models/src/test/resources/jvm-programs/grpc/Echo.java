import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.MethodDescriptor;
import io.grpc.ServerBuilder;
import io.grpc.ServerServiceDefinition;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.Scanner;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** A server, or with the server's name a client that calls it ten times a second. */
public class Echo implements MethodDescriptor.Marshaller<String> {
  private static final MethodDescriptor<String, String> METHOD =
      MethodDescriptor.newBuilder(new Echo(), new Echo())
          .setType(MethodDescriptor.MethodType.UNARY)
          .setFullMethodName("echo/echo")
          .build();

  @Override
  public InputStream stream(String text) {
    return new ByteArrayInputStream(text.getBytes());
  }

  @Override
  public String parse(InputStream in) {
    return new Scanner(in).next();
  }

  public static void main(String[] server) throws Exception {
    if (server.length > 0) {
      call(ManagedChannelBuilder.forAddress(server[0], 5000).usePlaintext().build());
      return;
    }
    ServerCalls.UnaryMethod<String, String> echo =
        (text, reply) -> {
          reply.onNext(text);
          reply.onCompleted();
        };
    var service = ServerServiceDefinition.builder("echo").addMethod(METHOD, ServerCalls.asyncUnaryCall(echo));
    ServerBuilder.forPort(5000).addService(service.build()).build().start().awaitTermination();
  }

  private static void call(Channel channel) throws InterruptedException {
    int inARow = 0;
    for (long end = System.currentTimeMillis() + 110_000; System.currentTimeMillis() < end; ) {
      String text = UUID.randomUUID().toString();
      try {
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(1, TimeUnit.SECONDS);
        String answer = ClientCalls.blockingUnaryCall(channel, METHOD, options, text);
        assert answer.equals(text) : answer;
        inARow++;
      } catch (StatusRuntimeException failed) {
        inARow = 0;
      }
      Thread.sleep(100);
    }
    System.out.println("served " + inARow);
  }
}
