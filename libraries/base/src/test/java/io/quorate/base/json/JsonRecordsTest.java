package io.quorate.base.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.DayOfWeek;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class JsonRecordsTest {

  private record Shift(@JsonKey("first-hour") int firstHour) {}

  private record Week(String name, List<Shift> shifts, Map<DayOfWeek, Long> counts) {}

  private static Week read(String json) {
    return JsonRecords.of(Week.class, new JsonObject(JsonText.parse(json)));
  }

  @Test
  void nestedRecordsListsAndMapsReadBack() {
    Week week = new Week("a", List.of(new Shift(6)), Map.of(DayOfWeek.MONDAY, 3L));
    String json = JsonText.write(week);

    assertThat(json).contains("\"first-hour\"", "\"monday\"");
    assertThat(read(json)).isEqualTo(week);
  }

  @Test
  void aFieldOfTheWrongTypeIsNamed() {
    assertThatThrownBy(() -> read("{\"name\": 7}")).hasMessage("\"name\" must be a string");
  }
}
