package io.troupe.sharding.internal.entity.comparison;

import static java.lang.constant.ConstantDescs.CD_List;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.MTD_void;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.ConstantValueAttribute;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DynamicCallSiteDesc;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClassDefinitionTest {
  private static final Path GOLDEN = Path.of("src/test/resources/golden/class-definition.txt");
  private static final int MAJOR_VERSION_AT = 6;

  /** The class has each form of operand. It is never loaded. */
  static byte[] classFile() {
    return ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS)
        .build(
            ClassDesc.of("shop.Order"),
            type ->
                type.withInterfaceSymbols(CD_List)
                    .withField(
                        "LIMIT",
                        CD_int,
                        field ->
                            field
                                .withFlags(ClassFile.ACC_STATIC)
                                .with(ConstantValueAttribute.of(7)))
                    .withMethodBody(
                        "run", MTD_void, ClassFile.ACC_PUBLIC, ClassDefinitionTest::addCode));
  }

  private static void addCode(CodeBuilder code) {
    Label start = code.newBoundLabel();
    Label lookup = code.newLabel();
    Label end = code.newLabel();
    code.bipush(-3)
        .sipush(300)
        .ldc("text")
        .ldc(0.5f)
        .ldc(-1L)
        .ldc(0.25)
        .ldc(CD_List)
        .ldc(MTD_void)
        .ldc(ConstantDescs.NULL);
    code.iload(1).iload(5).istore(200).aload(300).iinc(200, -1).iinc(2, 1_000);
    code.new_(CD_List)
        .checkcast(CD_List)
        .anewarray(CD_List)
        .newarray(TypeKind.LONG)
        .multianewarray(CD_int.arrayType(2), 2);
    code.getfield(CD_List, "size", CD_int)
        .invokeinterface(CD_List, "clear", MTD_void)
        .invokestatic(CD_List, "of", MTD_void);
    code.invokedynamic(
        DynamicCallSiteDesc.of(ConstantDescs.BSM_INVOKE, "call", MTD_void, "argument"));
    code.ifnull(start)
        .tableswitch(1, 3, end, List.of(SwitchCase.of(1, start), SwitchCase.of(3, lookup)));
    code.labelBinding(lookup)
        .lookupswitch(end, List.of(SwitchCase.of(-9, start), SwitchCase.of(900, end)));
    code.labelBinding(end).return_();
    code.exceptionCatch(start, lookup, end, ConstantDescs.CD_Exception)
        .exceptionCatchAll(lookup, code.endLabel(), end);
  }

  @Test
  void the_text_on_which_stored_digests_rest_never_changes() throws IOException {
    assertThat(ClassDefinition.parse(classFile()).orElseThrow().canonical().lines())
        .isEqualTo(Files.readAllLines(GOLDEN));
  }

  @Test
  void a_switch_may_end_at_the_largest_int() {
    class Limits {
      int rank(int value) {
        return switch (value) {
          case Integer.MAX_VALUE - 2 -> 1;
          case Integer.MAX_VALUE - 1 -> 2;
          case Integer.MAX_VALUE -> 3;
          default -> 0;
        };
      }
    }

    assertThat(new Limits().rank(Integer.MAX_VALUE)).isEqualTo(3);
    assertThat(ClassDefinition.of(Limits.class).orElseThrow().canonical())
        .contains("170 [2147483645, 2147483646, 2147483647][8, 2, 4, 6]");
  }

  @Test
  void a_file_of_a_later_java_has_no_definition() {
    byte[] file = classFile();
    ByteBuffer.wrap(file).putShort(MAJOR_VERSION_AT, (short) (ClassFile.latestMajorVersion() + 1));

    assertThat(ClassDefinition.parse(file)).isEmpty();
  }

  @Test
  void a_file_that_is_cut_anywhere_has_no_definition() {
    byte[] file = classFile();
    for (int length = 0; length < file.length; length++) {
      assertThat(ClassDefinition.parse(Arrays.copyOf(file, length)))
          .as("%d bytes", length)
          .isEmpty();
    }
  }
}
