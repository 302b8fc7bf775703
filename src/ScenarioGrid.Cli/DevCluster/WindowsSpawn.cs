using System.ComponentModel;
using System.Runtime.InteropServices;
using System.Text;
using Microsoft.Win32.SafeHandles;

namespace ScenarioGrid.Cli.DevCluster;

/// <summary>The start of a process with its own hidden console, and with its output in a file, on Windows.</summary>
/// <remarks>
/// <see cref="System.Diagnostics.Process"/> cannot redirect to a file. It also passes on every inheritable handle, so a
/// script that reads the CLI's output would wait for as long as the cluster runs.
/// </remarks>
internal static class WindowsSpawn
{
    private const int UseStandardHandles = 0x100;
    private const int NewProcessGroup = 0x200;
    private const int ExtendedStartupInfo = 0x80000;
    private const int BreakAwayFromJob = 0x1000000;
    private const int NoWindow = 0x8000000;
    private const nint HandleListAttribute = 0x20002;

    /// <summary>More than the size of a list with one attribute, which has 48 bytes.</summary>
    private const int AttributeListBytes = 1024;

    /// <summary>Starts a program and returns its process id.</summary>
    /// <param name="log">The file to which standard output and standard error are appended.</param>
    /// <param name="command">The program and its arguments.</param>
    /// <exception cref="Win32Exception">The program cannot be started.</exception>
    public static int Start(string log, IReadOnlyList<string> command)
    {
        const FileShare Sharing = FileShare.ReadWrite | FileShare.Delete | FileShare.Inheritable;
        using var file = new FileStream(log, FileMode.Append, FileAccess.Write, Sharing);
        var output = file.SafeFileHandle.DangerousGetHandle();
        var inherited = GC.AllocateArray<nint>(1, pinned: true);
        inherited[0] = output;

        nint size = AttributeListBytes;
        var attributes = Marshal.AllocHGlobal(size);
        try
        {
            Check(InitialiseAttributes(attributes, count: 1, flags: 0, ref size));
            Check(SetAttribute(attributes, flags: 0, HandleListAttribute, inherited, nint.Size, 0, 0));
            var startup = new StartupInfo
            {
                Size = Marshal.SizeOf<StartupInfo>(),
                Flags = UseStandardHandles,
                Output = output,
                Error = output,
                Attributes = attributes,
            };
            var commandLine = (FormatCommandLine(command) + '\0').ToCharArray();
            const int Flags = NoWindow | NewProcessGroup | ExtendedStartupInfo;
            var started = default(ProcessInformation);
            bool TryStart(int flags) =>
                CreateProcess(0, commandLine, 0, 0, inheritHandles: true, flags, 0, 0, in startup, out started);

            // A session can be a job that ends its processes when it closes. Not every job lets them leave.
            Check(TryStart(Flags | BreakAwayFromJob) || TryStart(Flags));
            new SafeProcessHandle(started.Process, ownsHandle: true).Dispose();
            new SafeWaitHandle(started.Thread, ownsHandle: true).Dispose();
            return started.ProcessId;
        }
        finally
        {
            // The attribute list points into this array.
            GC.KeepAlive(inherited);
            Marshal.FreeHGlobal(attributes);
        }
    }

    /// <summary>Joins arguments so that the new process splits them into the same ones.</summary>
    /// <remarks>Backslashes are doubled only before a quotation mark, including the closing one.</remarks>
    public static string FormatCommandLine(IEnumerable<string> command) => string.Join(' ', command.Select(Quote));

    private static string Quote(string argument)
    {
        var quoted = new StringBuilder("\"");
        var backslashes = 0;
        foreach (var character in argument)
        {
            quoted.Append('\\', character == '"' ? backslashes + 1 : 0).Append(character);
            backslashes = character == '\\' ? backslashes + 1 : 0;
        }

        return quoted.Append('\\', backslashes).Append('"').ToString();
    }

    private static void Check(bool hasSucceeded)
    {
        if (!hasSucceeded)
        {
            throw new Win32Exception(Marshal.GetLastPInvokeError());
        }
    }

    [DllImport("kernel32", EntryPoint = "InitializeProcThreadAttributeList", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern bool InitialiseAttributes(nint attributes, int count, int flags, ref nint size);

    [DllImport("kernel32", EntryPoint = "UpdateProcThreadAttribute", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern bool SetAttribute(
        nint attributes, int flags, nint attribute, nint[] value, nint size, nint previous, nint previousSize);

    [DllImport("kernel32", EntryPoint = "CreateProcessW", CharSet = CharSet.Unicode, SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern bool CreateProcess(
        nint program, char[] commandLine, nint processSecurity, nint threadSecurity, bool inheritHandles, int flags,
        nint environment, nint folder, in StartupInfo startup, out ProcessInformation started);

    /// <summary>The fields of STARTUPINFOEXW that are set, at their offsets in a 64-bit process.</summary>
    [StructLayout(LayoutKind.Explicit, Size = 112)]
    private struct StartupInfo
    {
        [FieldOffset(0)] public int Size;
        [FieldOffset(60)] public int Flags;
        [FieldOffset(88)] public nint Output;
        [FieldOffset(96)] public nint Error;
        [FieldOffset(104)] public nint Attributes;
    }

    /// <summary>PROCESS_INFORMATION.</summary>
    private readonly record struct ProcessInformation(nint Process, nint Thread, int ProcessId, int ThreadId);
}
