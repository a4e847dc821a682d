package io.quorate.control.api;

import static io.quorate.control.resource.Attribute.belongsTo;
import static io.quorate.control.resource.Attribute.optional;
import static io.quorate.control.resource.ValueType.FLAG;
import static io.quorate.control.resource.ValueType.ID;
import static io.quorate.control.resource.ValueType.TEXT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.control.ControlModule;
import io.quorate.control.access.Caller;
import io.quorate.control.neutron.NeutronModule;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.resource.ResourceType;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A module declares what members may do with its pools and their seats. Red has a pool. */
final class ModuleRulesTest {

  private static final Caller RED = new Caller("red", Caller.Role.MEMBER);
  private static final Caller BLUE = new Caller("blue", Caller.Role.MEMBER);

  private static final ResourceType POOL =
      ResourceType.of(
              "pool",
              optional("open", FLAG, false, "").editable().publishing(),
              optional("tier", TEXT, "basic", "").editable().setByAdministrators(),
              optional("rack", TEXT, "", "").editable().forAdministrators(),
              optional("provider:shelf", TEXT, "", ""))
          .forMembers(5);

  private static final ResourceType SEAT =
      ResourceType.of(
              "seat",
              belongsTo("pool", POOL).openToAllIf("open").managedWithWhole(),
              optional("port", ID.orNull(), null, "").editable())
          .forMembers(5)
          .onMemberWrite(it -> it.text("port").ifPresent(id -> it.getOwn(NeutronModule.PORTS, id)));

  private static final ResourceType NOTICE =
      ResourceType.of("notice", belongsTo("pool", POOL).seenByAllIf("open")).forMembers(5);

  private final ApiFixture api =
      new ApiFixture(
          new ControlModule() {
            @Override
            public List<ResourceType> resources() {
              return List.of(POOL, SEAT, NOTICE);
            }
          });

  private final AttributeMap pool = api.as(RED).create("pool", "'tier':'basic','rack':''");

  @Test
  void aMemberReadsButDoesNotSetWhatAdministratorsSet() {
    api.post("pool", "'tier':'gold'").is(403);
    api.put("pool", pool, "'tier':'gold'").is(403);

    api.as(Caller.ADMINISTRATOR).update("pool", pool, "'tier':'gold'");

    assertThat(api.as(RED).update("pool", pool, "'tier':'gold'")).containsEntry("tier", "gold");
  }

  @Test
  void aMemberLearnsNothingOfAHiddenValueEvenByGuessing() {
    api.as(Caller.ADMINISTRATOR).update("pool", pool, "'rack':'r7'");

    assertThat(api.as(RED).show("pool", pool)).doesNotContainKeys("rack", "provider:shelf");
    api.get("pools?rack=r7").is(403);
    api.get("pools?sort_key=rack&sort_dir=asc").is(403);
    assertThat(api.put("pool", pool, "'rack':'r7'"))
        .isEqualTo(api.put("pool", pool, "'rack':'r8'"));
    api.put("pool", pool, "'rack':''").is(403);
  }

  @Test
  void aPublishingFlagShowsTheWholeAndThePartsThatAreDeclaredSo() {
    AttributeMap notice = api.create("notice", "'pool':@", pool);
    api.create("seat", "'pool':@", pool);
    assertThat(api.as(BLUE).list("pool", "")).isEmpty();
    assertThat(api.list("notice", "")).isEmpty();

    AttributeMap opened = api.as(RED).update("pool", pool, "'open':true");

    assertThat(api.as(BLUE).list("pool", "")).containsExactly(opened);
    assertThat(api.list("notice", "")).containsExactly(notice);
    assertThat(api.list("seat", "")).isEmpty();
    api.put("pool", pool, "'open':false").is(403);
    api.post("notice", "'pool':@", pool).is(403);
  }

  @Test
  void anotherProjectMakesAPartOfAnOpenWholeWhoseOwnerManagesIt() {
    api.as(BLUE).post("seat", "'pool':@", pool).is(404);
    api.as(RED).update("pool", pool, "'open':true");

    AttributeMap seat = api.as(BLUE).create("seat", "'pool':@", pool);

    assertThat(api.as(RED).update("seat", seat, "'description':'a'"))
        .containsEntry("project_id", "blue");
  }

  @Test
  void aHookChecksWhatAMemberRefersToButNotAnAdministrator() {
    AttributeMap theirs = api.as(BLUE).port(api.subnet("10.1.0.0/24", ""));

    api.as(RED).post("seat", "'pool':@,'port':@", pool, theirs).is(404);
    api.as(Caller.ADMINISTRATOR).create("seat", "'pool':@,'port':@", pool, theirs);
  }

  @Test
  void aDeclarationThatWouldHaveNoEffectIsRefused() {
    assertThatThrownBy(() -> optional("tier", TEXT, "", "").publishing())
        .hasMessageContaining("must be a stored flag");
    assertThatThrownBy(() -> optional("pool", TEXT, "", "").managedWithWhole())
        .hasMessageContaining("belongsTo");
    assertThatThrownBy(() -> belongsTo("pool", POOL).openToAllIf("tier"))
        .hasMessage("tier of pool must be publishing");
    assertThatThrownBy(() -> POOL.onMemberAction("drain", _ -> {}))
        .hasMessageContaining("no action drain");
  }
}
