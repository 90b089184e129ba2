# Removes what GCC's link-time optimization added to the installed libraries. It is most of their
# size, other versions of GCC can't read it, and each program would take a minute to link.
file(GLOB libraries $ENV{DESTDIR}${CMAKE_INSTALL_PREFIX}/lib/libwhitewater_*.a)
execute_process(COMMAND strip --strip-debug --enable-deterministic-archives
  --remove-section=.gnu.lto_* ${libraries} COMMAND_ERROR_IS_FATAL ANY)
