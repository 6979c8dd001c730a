import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import org.apache.catalina.Context;
import org.apache.catalina.startup.Tomcat;

/** A Tomcat with ten threads. Takes its address, its port, and a request's CPU time in ms. */
public class Server extends HttpServlet {
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
  private static long workNanos;

  public static void main(String[] arguments) throws Exception {
    workNanos = Long.parseLong(arguments[2]) * 1_000_000;
    Tomcat tomcat = new Tomcat();
    tomcat.setPort(Integer.parseInt(arguments[1]));
    tomcat.getConnector().setProperty("address", arguments[0]);
    tomcat.getConnector().setProperty("maxThreads", "10");
    Context context = tomcat.addContext("", null);
    Tomcat.addServlet(context, "price", new Server());
    context.addServletMappingDecoded("/price", "price");
    tomcat.start();
    System.out.println(tomcat.getConnector().getLocalPort());
    Thread.sleep(Long.MAX_VALUE);
  }

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    workUntil(THREADS.getCurrentThreadCpuTime() + workNanos);
    response.getWriter().print("42");
  }

  /** An emulated thread has used this time when the body begins, by the method's cost. */
  private static void workUntil(long cpuNanos) {
    while (THREADS.getCurrentThreadCpuTime() < cpuNanos) {
      Thread.onSpinWait();
    }
  }
}
