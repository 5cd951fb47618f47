// Preloaded into a window, this counts its OpenGL textures. The file that TEXTURES names holds two
// numbers of 64 bits: how many were made, and how many of them are alive.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>

static int64_t *counts;
static void (*gen)(int, unsigned *), (*delete)(int, const unsigned *);
static unsigned char (*is_texture)(unsigned);

static void counted_gen(int n, unsigned *names) {
	gen(n, names);
	counts[0] += n;
	counts[1] += n;
}

static void counted_delete(int n, const unsigned *names) {
	for (int i = 0; i < n; i++)
		counts[1] -= is_texture(names[i]);
	delete(n, names);
}

void *glXGetProcAddress(const char *name) {
	void *(*find)(const char *) = dlsym(RTLD_NEXT, "glXGetProcAddress");
	if (!counts) {
		counts = mmap(NULL, 2 * sizeof *counts, PROT_READ | PROT_WRITE, MAP_SHARED, open(getenv("TEXTURES"), O_RDWR | O_CLOEXEC), 0);
		gen = find("glGenTextures");
		delete = find("glDeleteTextures");
		is_texture = find("glIsTexture");
	}
	if (!strcmp(name, "glGenTextures"))
		return counted_gen;
	if (!strcmp(name, "glDeleteTextures"))
		return counted_delete;
	return find(name);
}
