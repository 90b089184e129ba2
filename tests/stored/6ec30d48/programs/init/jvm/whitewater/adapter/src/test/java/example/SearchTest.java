package example;

import org.junit.jupiter.api.Test;
import whitewater.Search;

/** Lets {@code mvn test} search for bugs. */
class SearchTest {
  @Test
  void whitewaterFindsNoNewBug() {
    Search.of(Adapter.class).run();
  }
}
