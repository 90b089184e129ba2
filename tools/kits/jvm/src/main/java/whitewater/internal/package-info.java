/** The parts of the kit that an adapter never uses. They may change in any version. */
package whitewater.internal;
