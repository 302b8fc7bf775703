using System.Collections;
using System.ComponentModel;
using System.Runtime.InteropServices;
using System.Text;

namespace ScenarioGrid.Cli.DevCluster;

/// <summary>The start of a process in its own session, with its output in a file, on Linux and macOS.</summary>
/// <remarks><see cref="System.Diagnostics.Process"/> supports neither without a shell.</remarks>
internal static class PosixSpawn
{
    /// <summary>More than the size of either opaque structure. The largest has 336 bytes, in glibc.</summary>
    private const int StructureBytes = 1024;

    private const int ReadOnly = 0;
    private const int WriteOnly = 1;

    /// <summary>The value of O_APPEND.</summary>
    private static int Append => OperatingSystem.IsLinux() ? 0x400 : 0x8;

    /// <summary>The value of POSIX_SPAWN_SETSID.</summary>
    private static short NewSession => (short)(OperatingSystem.IsLinux() ? 0x80 : 0x400);

    /// <summary>Starts a program and returns its process id.</summary>
    /// <param name="log">The file to which standard output and standard error are appended.</param>
    /// <param name="command">The program and its arguments.</param>
    /// <exception cref="Win32Exception">The program cannot be started.</exception>
    public static int Start(string log, IReadOnlyList<string> command)
    {
        File.AppendAllText(log, "");
        var variables = Environment.GetEnvironmentVariables().Cast<DictionaryEntry>();
        var environment = ToNativeStrings(variables.Select(variable => $"{variable.Key}={variable.Value}"));
        var arguments = ToNativeStrings(command);
        var actions = GC.AllocateArray<byte>(StructureBytes, pinned: true);
        var attributes = GC.AllocateArray<byte>(StructureBytes, pinned: true);
        try
        {
            Check(InitialiseActions(actions));
            Check(InitialiseAttributes(attributes));
            Check(AddOpen(actions, descriptor: 0, "/dev/null\0"u8.ToArray(), ReadOnly, mode: 0));
            var logPath = Encoding.UTF8.GetBytes(log + '\0');
            Check(AddOpen(actions, descriptor: 1, logPath, WriteOnly | Append, mode: 0));
            Check(AddOpen(actions, descriptor: 2, logPath, WriteOnly | Append, mode: 0));
            Check(SetFlags(attributes, NewSession));
            Check(Spawn(out var pid, arguments[0], actions, attributes, arguments, environment));
            return pid;
        }
        finally
        {
            _ = DestroyActions(actions);
            _ = DestroyAttributes(attributes);
            Array.ForEach([.. arguments, .. environment], Marshal.FreeCoTaskMem);
        }
    }

    private static nint[] ToNativeStrings(IEnumerable<string> texts) =>
        [.. texts.Select(Marshal.StringToCoTaskMemUTF8), 0];

    private static void Check(int error)
    {
        if (error != 0)
        {
            throw new Win32Exception(error);
        }
    }

    [DllImport("libc", EntryPoint = "posix_spawn_file_actions_init")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int InitialiseActions(byte[] actions);

    [DllImport("libc", EntryPoint = "posix_spawn_file_actions_addopen")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int AddOpen(byte[] actions, int descriptor, byte[] path, int flags, int mode);

    [DllImport("libc", EntryPoint = "posix_spawn_file_actions_destroy")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int DestroyActions(byte[] actions);

    [DllImport("libc", EntryPoint = "posix_spawnattr_init")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int InitialiseAttributes(byte[] attributes);

    [DllImport("libc", EntryPoint = "posix_spawnattr_setflags")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SetFlags(byte[] attributes, short flags);

    [DllImport("libc", EntryPoint = "posix_spawnattr_destroy")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int DestroyAttributes(byte[] attributes);

    [DllImport("libc", EntryPoint = "posix_spawnp")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Spawn(
        out int pid, nint program, byte[] actions, byte[] attributes, nint[] arguments, nint[] environment);
}
