package whitewater.internal;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * Lets a class call static methods of ours in place of some methods and static fields.
 *
 * <p>Our call is no longer than the instruction that it replaces, so no offset moves, and the rest
 * of the class needs no understanding. That is why the kit has no library for bytecode, which would
 * refuse the classes of a later Java. With java.lang.classfile, the JVM would start more slowly,
 * and a project for Java 17 couldn't compile the kit. Sections refer to the specification of the
 * JVM.
 */
final class ClassFile {
  /** Stands for the last instruction of each constructor. Its target gets the new object. */
  static final String END_OF_CONSTRUCTOR = "<init>";

  // The tags of constants, and their sizes (§4.4).
  private static final int UTF8 = 1;
  private static final int LONG = 5;
  private static final int DOUBLE = 6;
  private static final int CLASS = 7;
  private static final int FIELD = 9;
  private static final int METHOD = 10;
  private static final int INTERFACE_METHOD = 11;
  private static final int NAME_AND_TYPE = 12;
  private static final int METHOD_HANDLE = 15;
  private static final int[] SIZES = {
    0, 3, 0, 5, 5, 9, 9, 3, 3, 5, 5, 5, 5, 0, 0, 4, 3, 5, 5, 3, 3
  };
  private static final byte STATIC_HANDLE = 6;

  // The opcodes (§6.5), and the length of each instruction in rows of 32. With 0, it varies.
  private static final int ALOAD_0 = 42;
  private static final int IINC = 132;
  private static final int TABLESWITCH = 170;
  private static final int LOOKUPSWITCH = 171;
  private static final int RETURN = 177;
  private static final int GETSTATIC = 178;
  private static final int INVOKEVIRTUAL = 182;
  private static final int INVOKESTATIC = 184;
  private static final int INVOKEINTERFACE = 185;
  private static final int WIDE = 196;
  private static final String LENGTHS =
      "11111111111111112323322222111111"
          + "11111111111111111111112222211111"
          + "11111111111111111111111111111111"
          + "11111111111111111111111111111111"
          + "11113111111111111111111113333333"
          + "33333333320011111133333335532311"
          + "3311043355";

  private static final int CONSTANT_COUNT_OFFSET = 8;
  // An attribute begins with its name and its length. In "Code", the sizes of the stack and of the
  // locals follow, then the length of the instructions, and then the instructions (§4.7.3).
  private static final int ATTRIBUTE_LENGTH_OFFSET = 2;
  private static final int ATTRIBUTE_HEADER_SIZE = 6;
  private static final int CODE_LENGTH_OFFSET = 10;
  private static final int CODE_OFFSET = 14;

  private final ByteBuffer file;
  private final int[] constants; // the offset of each constant in the file, by its index
  private final ByteArrayOutputStream result = new ByteArrayOutputStream();
  private final DataOutputStream out = new DataOutputStream(result);
  private final Map<Integer, Integer> replacements = new HashMap<>(); // constants, by index
  private int constantCount;
  private int afterConstructors; // the constant of the method that constructors must call, or 0
  private int copied; // the bytes of the file before this offset are in the result

  /** A static method that takes and leaves the same on the stack as what it replaces. */
  record Target(String owner, String name, String descriptor) {
    static Target of(Method method) {
      var type = MethodType.methodType(method.getReturnType(), method.getParameterTypes());
      String owner = method.getDeclaringClass().getName().replace('.', '/');
      return new Target(owner, method.getName(), type.toMethodDescriptorString());
    }
  }

  /** Finds the offset of each constant, and stops reading after the last one. */
  ClassFile(byte[] bytes) {
    file = ByteBuffer.wrap(bytes.clone()).position(CONSTANT_COUNT_OFFSET);
    constantCount = file.getChar();
    constants = new int[constantCount];
    int index = 1;
    while (index < constantCount) {
      int constant = file.position();
      int tag = file.get(constant);
      constants[index] = constant;
      skip(SIZES[tag] + (tag == UTF8 ? file.getChar(constant + 1) : 0));
      index += tag == LONG || tag == DOUBLE ? 2 : 1;
    }
  }

  /**
   * Returns the class with its uses of these methods and fields redirected, or null if it has none.
   */
  byte[] redirect(Map<String, Target> targets) throws IOException {
    copyUpTo(file.position());
    for (int index = 1; index < constants.length; index++) {
      int tag = file.get(constants[index]);
      Target target = tag >= FIELD && tag <= INTERFACE_METHOD ? targets.get(member(index)) : null;
      if (target != null) {
        replacements.put(index, addMethod(target));
      }
    }
    if (targets.containsKey(END_OF_CONSTRUCTOR)) {
      afterConstructors = addMethod(targets.get(END_OF_CONSTRUCTOR));
    } else if (replacements.isEmpty()) {
      return null;
    }
    skip(6); // the flags, the class, and its superclass
    skip(2 * file.getChar()); // its interfaces
    rewriteMembers(); // its fields
    rewriteMembers(); // its methods
    copyUpTo(file.limit());
    ByteBuffer changed = ByteBuffer.wrap(result.toByteArray());
    rewriteMethodReferences(changed);
    return changed.putChar(CONSTANT_COUNT_OFFSET, (char) constantCount).array();
  }

  /** Returns a name such as "java/lang/Thread.sleep(J)", or "java/lang/System.out". */
  private String member(int index) {
    int owner = constants[file.getChar(constants[index] + 1)];
    int nameAndType = constants[file.getChar(constants[index] + 3)];
    String type = textAt(nameAndType + 3);
    String parameters = type.substring(0, type.indexOf(')') + 1);
    return String.join("", textAt(owner + 1), ".", textAt(nameAndType + 1), parameters);
  }

  /** Returns the UTF8 constant whose index is stored at this offset. */
  private String textAt(int offset) {
    int constant = constants[file.getChar(offset)];
    return new String(
        file.array(), constant + 3, file.getChar(constant + 1), StandardCharsets.ISO_8859_1);
  }

  private int addMethod(Target target) throws IOException {
    int owner = add(CLASS, addText(target.owner()));
    int nameAndType = add(NAME_AND_TYPE, addText(target.name()), addText(target.descriptor()));
    return add(METHOD, owner, nameAndType);
  }

  private int addText(String text) throws IOException {
    out.write(UTF8);
    out.writeUTF(text);
    return constantCount++;
  }

  private int add(int tag, int... parts) throws IOException {
    out.write(tag);
    for (int part : parts) {
      out.writeChar(part);
    }
    return constantCount++;
  }

  /**
   * Redirects references such as {@code System::nanoTime}, which are constants, not instructions.
   */
  private void rewriteMethodReferences(ByteBuffer changed) {
    for (int constant : constants) {
      if (changed.get(constant) == METHOD_HANDLE && replace(changed, constant + 2)) {
        changed.put(constant + 1, STATIC_HANDLE);
      }
    }
  }

  /** Reads past the fields or the methods, which have one format, and rewrites their code. */
  private void rewriteMembers() throws IOException {
    for (int members = file.getChar(); members > 0; members--) {
      String name = textAt(file.position() + 2);
      skip(6); // the flags, the name, and the type
      for (int attributes = file.getChar(); attributes > 0; attributes--) {
        int attribute = file.position();
        skip(ATTRIBUTE_HEADER_SIZE + file.getInt(attribute + ATTRIBUTE_LENGTH_OFFSET));
        if (textAt(attribute).equals("Code")) {
          rewriteCode(attribute, name);
        }
      }
    }
  }

  /** Rewrites the attribute with a method's instructions (§4.7.3). */
  private void rewriteCode(int attribute, String method) throws IOException {
    int code = attribute + CODE_OFFSET;
    int end = code + file.getInt(attribute + CODE_LENGTH_OFFSET);
    for (int instruction = code; instruction < end; instruction += length(code, instruction)) {
      int opcode = opcodeAt(instruction);
      boolean isUse = opcode == GETSTATIC || opcode == INVOKEVIRTUAL || opcode == INVOKESTATIC;
      if (isUse && replace(file, instruction + 1)) {
        file.put(instruction, (byte) INVOKESTATIC);
      } else if (opcode == INVOKEINTERFACE && replace(file, instruction + 1)) {
        file.put(instruction, (byte) INVOKESTATIC).putChar(instruction + 3, (char) 0); // two NOPs
      }
    }
    if (afterConstructors != 0 && method.equals("<init>") && opcodeAt(end - 1) == RETURN) {
      // The call goes right before the last instruction, so a jump to that now reaches the call.
      int added = 4; // one byte for ALOAD_0, and three for INVOKESTATIC
      int attributeLength = file.getInt(attribute + ATTRIBUTE_LENGTH_OFFSET);
      file.putInt(attribute + ATTRIBUTE_LENGTH_OFFSET, attributeLength + added);
      file.putInt(attribute + CODE_LENGTH_OFFSET, end - code + added);
      copyUpTo(end - 1);
      out.write(ALOAD_0);
      out.write(INVOKESTATIC);
      out.writeChar(afterConstructors);
    }
  }

  /** Overwrites the constant's index at this offset with its replacement. Returns false if none. */
  private boolean replace(ByteBuffer bytes, int offset) {
    int replacement = replacements.getOrDefault((int) bytes.getChar(offset), 0);
    if (replacement != 0) {
      bytes.putChar(offset, (char) replacement);
    }
    return replacement != 0;
  }

  /**
   * Returns the size of the instruction at this offset, in a method that begins at {@code code}.
   */
  private int length(int code, int instruction) {
    // The table of a switch is aligned to four bytes. After its default, a TABLESWITCH has its
    // lowest key, its highest key, and a jump for each key. A LOOKUPSWITCH has a count, and that
    // many pairs of a key and a jump.
    int table = instruction + 4 - (instruction - code) % 4;
    int toTable = table - instruction;
    return switch (opcodeAt(instruction)) {
      case TABLESWITCH -> toTable + 16 + 4 * (file.getInt(table + 8) - file.getInt(table + 4));
      case LOOKUPSWITCH -> toTable + 8 + 8 * file.getInt(table + 4);
      case WIDE -> opcodeAt(instruction + 1) == IINC ? 6 : 4;
      default -> LENGTHS.charAt(opcodeAt(instruction)) - '0';
    };
  }

  private int opcodeAt(int offset) {
    return Byte.toUnsignedInt(file.get(offset));
  }

  private void skip(int size) {
    file.position(file.position() + size);
  }

  private void copyUpTo(int offset) {
    result.write(file.array(), copied, offset - copied);
    copied = offset;
  }
}
