package io.quorate.fabric.switchprogram;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

class SavedRecordsProperties {

  private static byte[] written(List<byte[]> records) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    records.forEach(record -> out.writeBytes(SavedRecords.encode(record)));
    return out.toByteArray();
  }

  @Property(tries = 300, seed = "1")
  void whatIsTornIsLeftOutAndAllBeforeItIsThere(
      @ForAll @Size(max = 8) List<byte[]> records, @ForAll @IntRange(max = 400) int lost) {
    byte[] whole = written(records);
    byte[] torn = Arrays.copyOf(whole, Math.max(0, whole.length - lost));

    SavedRecords.Found found = SavedRecords.read(torn);

    assertThat(found.records())
        .usingRecursiveFieldByFieldElementComparator()
        .isEqualTo(records.subList(0, found.records().size()));
    assertThat(found.bytes()).isEqualTo(written(found.records()).length);
    assertThat(torn.length).isGreaterThanOrEqualTo(found.bytes());
    assertThat(found.records().size() == records.size()).isEqualTo(torn.length == whole.length);
  }

  @Property(tries = 300, seed = "1")
  void aDamagedRecordEndsWhatIsRead(
      @ForAll @Size(min = 1, max = 8) List<byte[]> records, @ForAll int place, @ForAll byte more) {
    byte[] bytes = written(records);
    int at = Math.floorMod(place, bytes.length);
    bytes[at] ^= more == 0 ? 1 : more;

    SavedRecords.Found found = SavedRecords.read(bytes);

    assertThat(found.bytes()).isLessThanOrEqualTo(at);
    assertThat(found.records()).hasSizeLessThan(records.size());
  }
}
