using System.Collections;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics.X86;

namespace ScenarioGrid.Hosting;

/// <summary>The switch to 512-bit vectors, which .NET reads only from the environment and only at its start.</summary>
public static class WideVectors
{
    /// <summary>The variables that must both be 512. Without the second, some Xeons still get 256 bits.</summary>
    public static IReadOnlyList<string> Variables { get; } =
        ["DOTNET_MaxVectorTBitWidth", "DOTNET_PreferredVectorBitWidth"];

    /// <summary>Replaces this process with one that uses AVX-512, unless the user has chosen another width.</summary>
    /// <remarks>
    /// Call this before any other work. The process keeps its id, arguments and standard streams. On other systems
    /// than Linux, and after an error, the method returns and the process continues with its present width.
    /// </remarks>
    public static void RestartIfUnused()
    {
        if (!Avx512F.IsSupported || !OperatingSystem.IsLinux())
        {
            return;
        }

        var widths = Variables.Select(Environment.GetEnvironmentVariable).ToList();
        if (widths.Contains(null) && widths.TrueForAll(width => width is null or "512"))
        {
            try
            {
                Restart();
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                // The width changes only the speed.
            }
        }
    }

    private static void Restart()
    {
        // Unlike the managed arguments, this file includes those of the host, such as "dotnet exec".
        const string CommandLine = "/proc/self/cmdline";
        if (Environment.ProcessPath is not { } program)
        {
            return;
        }

        var environment = Environment.GetEnvironmentVariables();
        foreach (var variable in Variables)
        {
            environment[variable] = "512";
        }

        var entries = environment.Cast<DictionaryEntry>().Select(entry => $"{entry.Key}={entry.Value}");
        var arguments = File.ReadAllText(CommandLine).Split('\0').SkipLast(1);

        // The new runtime opens its sockets for debuggers and profilers under the same names.
        foreach (var name in (string[])["dotnet-diagnostic", "clr-debug-pipe"])
        {
            Array.ForEach(Directory.GetFiles(Path.GetTempPath(), $"{name}-{Environment.ProcessId}-*"), File.Delete);
        }

        _ = Execute(Marshal.StringToCoTaskMemUTF8(program), ToNativeList(arguments), ToNativeList(entries));
    }

    private static nint[] ToNativeList(IEnumerable<string> texts) =>
        [.. texts.Select(Marshal.StringToCoTaskMemUTF8), 0];

    [DllImport("libc", EntryPoint = "execve")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Execute(nint program, nint[] arguments, nint[] environment);
}
