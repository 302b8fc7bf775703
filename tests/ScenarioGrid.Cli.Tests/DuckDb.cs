using System.Diagnostics;

namespace ScenarioGrid.Cli.Tests;

/// <summary>The program DuckDB. A test that uses it is skipped unless it is on the PATH.</summary>
internal static class DuckDb
{
    /// <summary>Runs the program in a folder, and returns its output.</summary>
    public static async Task<string> RunAsync(string folder, params string[] arguments)
    {
        var folders = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator);
        var name = OperatingSystem.IsWindows() ? "duckdb.exe" : "duckdb";
        var program = folders.Select(place => Path.Combine(place, name)).FirstOrDefault(File.Exists);
        Skip.If(program is null, "This test needs DuckDB on the PATH.");

        var start = new ProcessStartInfo(program, arguments)
        {
            WorkingDirectory = folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        using var process = Process.Start(start)!;
        var output = process.StandardOutput.ReadToEndAsync();
        var error = await process.StandardError.ReadToEndAsync();
        await process.WaitForExitAsync();
        Assert.True(process.ExitCode == 0, error);
        return await output;
    }
}
