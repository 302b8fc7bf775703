using System.ComponentModel;
using System.Diagnostics;
using System.Reflection;
using System.Runtime.Loader;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.DevCluster;

/// <summary>Finds, builds and runs ScenarioGrid.Garnet, the job store for machines without Redis.</summary>
/// <remarks>
/// The tool's package and the archives have it in the folder <c>store</c>. A clone builds it on first use. It runs
/// inside a second process of the CLI, because the runtime of an archive can start no other program.
/// </remarks>
internal static class GarnetProgram
{
    private const string Project = "ScenarioGrid.Garnet";

    /// <summary>The first argument of a process that is the store. It is not a command for users.</summary>
    private const string Marker = "[store]";

    private static string InstalledAssembly => Path.Combine(AppContext.BaseDirectory, "store", $"{Project}.dll");

    /// <summary>Whether the store is installed or can be built.</summary>
    public static bool IsAvailable => File.Exists(InstalledAssembly) || FindProjectFolder() is not null;

    /// <summary>Returns the command line that starts the store, without its options.</summary>
    /// <exception cref="CommandException">The store is missing from the installation, or its build failed.</exception>
    public static async Task<IReadOnlyList<string>> PrepareAsync(Terminal terminal, CancellationToken stop)
    {
        if (!File.Exists(InstalledAssembly))
        {
            var project = FindProjectFolder() ?? throw new CommandException(
                ExitCode.Failed, $"{InstalledAssembly} is missing; install ScenarioGrid again");
            await BuildIfOutdatedAsync(project, terminal, stop);
        }

        return [.. Programs.GetCliCommand(), Marker];
    }

    /// <summary>Returns whether the arguments start the store.</summary>
    public static bool Matches(string[] args) => args is [Marker, ..];

    /// <summary>Runs the store in this process, with its own dependencies, and returns its exit code.</summary>
    public static int Run(string[] args)
    {
        var isInstalled = File.Exists(InstalledAssembly);
        var path = !isInstalled && FindProjectFolder() is { } project ? GetBuiltAssembly(project) : InstalledAssembly;
        var context = new StoreLoadContext(new AssemblyDependencyResolver(path));
        using var reflection = context.EnterContextualReflection();
        var main = context.LoadFromAssemblyPath(path).EntryPoint!;
        return main.CreateDelegate<Func<string[], int>>()(args[1..]);
    }

    private static string GetBuiltAssembly(string project) =>
        Path.Combine(project, "bin", "Release", "net11.0", $"{Project}.dll");

    /// <summary>Returns the store's project if this program is in the build output of a clone, or else null.</summary>
    private static string? FindProjectFolder()
    {
        // The program is in src/PROJECT/bin/CONFIGURATION/net11.0, or in the same place below tests.
        var project = Path.GetFullPath($"../../../../../src/{Project}", AppContext.BaseDirectory);
        return File.Exists(Path.Combine(project, $"{Project}.csproj")) ? project : null;
    }

    private static async Task BuildIfOutdatedAsync(string project, Terminal terminal, CancellationToken stop)
    {
        // The lock file is among the sources, so an upgrade of Garnet counts too.
        var built = File.GetLastWriteTimeUtc(GetBuiltAssembly(project));
        if (Directory.EnumerateFiles(project).All(source => File.GetLastWriteTimeUtc(source) <= built))
        {
            return;
        }

        terminal.WriteMessage("building the store");
        string[] arguments = ["build", project, "-c", "Release", "-v", "q", "-nologo", "--disable-build-servers"];
        var start = new ProcessStartInfo(Programs.DotnetHost, arguments) { RedirectStandardOutput = true };
        try
        {
            using var build = Process.Start(start)!;
            var output = await build.StandardOutput.ReadToEndAsync(stop);
            await build.WaitForExitAsync(stop);
            if (build.ExitCode != 0)
            {
                throw new CommandException(ExitCode.Failed, $"the build of {project} failed:\n{output.Trim()}");
            }
        }
        catch (Win32Exception e)
        {
            throw new CommandException(ExitCode.Failed, $"the build of {project} needs the .NET SDK: {e.Message}");
        }
    }

    private sealed class StoreLoadContext(AssemblyDependencyResolver resolver) : AssemblyLoadContext(Project)
    {
        protected override Assembly? Load(AssemblyName assemblyName) =>
            resolver.ResolveAssemblyToPath(assemblyName) is { } path ? LoadFromAssemblyPath(path) : null;

        protected override nint LoadUnmanagedDll(string unmanagedDllName) =>
            resolver.ResolveUnmanagedDllToPath(unmanagedDllName) is { } path ? LoadUnmanagedDllFromPath(path) : 0;
    }
}
