import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Inserts the numbers 1, 2, 3 and so on, and prints each number once it is committed. The argument
 * lists the machines, such as {@code m1:5432,m2:5432,m3:5432}. After an error, the driver chooses a
 * machine that answers. The password is in {@code $PGPASSWORD}.
 */
public final class Writer {
  /** A dead machine sends nothing, so only these timeouts, in seconds, make the client move. */
  private static final String OPTIONS = "connectTimeout=1&socketTimeout=1";

  private long next = 1;

  public static void main(String[] arguments) throws InterruptedException {
    String url = "jdbc:postgresql://" + arguments[0] + "/postgres?" + OPTIONS;
    String password = System.getenv("PGPASSWORD");
    Writer writer = new Writer();
    while (true) {
      try (Connection connection = DriverManager.getConnection(url, "postgres", password)) {
        writer.write(connection);
      } catch (SQLException e) {
        System.err.println(e.getMessage());
        Thread.sleep(100);
      }
    }
  }

  private void write(Connection connection) throws SQLException, InterruptedException {
    // An insert without an answer may have been committed, so its repetition must do no harm.
    String sql = "insert into numbers values (?) on conflict do nothing";
    try (Statement create = connection.createStatement();
        PreparedStatement insert = connection.prepareStatement(sql)) {
      create.execute("create table if not exists numbers (n bigint primary key)");
      while (true) {
        insert.setLong(1, next);
        insert.executeUpdate();
        System.out.println(next++);
        Thread.sleep(50);
      }
    }
  }
}
