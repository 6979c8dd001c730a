import java.util.function.IntSupplier;
import org.mockito.Mockito;

/** Prints the answer of a mock. */
public class Mocking {
  public static void main(String[] arguments) {
    IntSupplier stock = Mockito.mock(IntSupplier.class);
    Mockito.when(stock.getAsInt()).thenReturn(7);
    System.out.println("result: " + stock.getAsInt());
  }
}
