import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.apache.catalina.Context;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.startup.Tomcat;

/** Embedded Tomcat and HikariCP at their defaults. */
public class Shop extends HttpServlet {
  private final HikariDataSource pool;

  Shop() {
    HikariConfig config = new HikariConfig();
    config.setJdbcUrl("jdbc:postgresql://127.0.0.1:$(db)/postgres?user=shop");
    pool = new HikariDataSource(config);
  }

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws ServletException {
    try {
      if (request.getRequestURI().equals("/item")) {
        try (Connection connection = pool.getConnection();
            Statement statement = connection.createStatement()) {
          statement.execute("SELECT pg_sleep(0.3)");
        }
      } else {
        Thread.sleep(20);
      }
    } catch (SQLException | InterruptedException e) {
      throw new ServletException(e);
    }
  }

  public static void main(String[] arguments) throws LifecycleException, InterruptedException {
    Tomcat tomcat = new Tomcat();
    tomcat.setPort(Integer.parseInt("$(app)"));
    tomcat.getConnector().setProperty("address", "127.0.0.1");
    Context context = tomcat.addContext("", null);
    Tomcat.addServlet(context, "shop", new Shop()).addMapping("/");
    tomcat.start();
    Thread.currentThread().join();
  }
}
