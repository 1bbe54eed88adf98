package shop;

import java.util.List;
import java.util.Optional;

/** Something that the shop sells. Its stock is kept by an {@link Item}. */
public record Product(String sku, String name, long cents, int firstStock) {
  public static final List<Product> ALL =
      List.of(
          new Product("mask", "Venetian mask", 2400, 40),
          new Product("hat", "Top hat", 5900, 25),
          new Product("balls", "Juggling balls", 1250, 100),
          new Product("drum", "Snare drum", 12900, 12),
          new Product("lantern", "Paper lantern", 850, 60),
          new Product("unicycle", "Unicycle", 18900, 3));

  public static Optional<Product> find(String sku) {
    return ALL.stream().filter(product -> product.sku().equals(sku)).findFirst();
  }
}
