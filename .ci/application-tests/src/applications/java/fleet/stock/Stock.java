package fleet.stock;

import fleet.Ledger;
import fleet.Orders;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Import;

/** An instance that only answers. */
@SpringBootApplication
@Import(Orders.class)
public class Stock {

  public static void main(String[] args) {
    SpringApplication.run(Stock.class, args);
    Ledger.ready();
  }
}
