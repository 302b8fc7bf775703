using System.Runtime.InteropServices;
using DuckDB.NET.Native;

namespace ScenarioGrid.Query;

/// <summary>Loads the native DuckDB library of this system from the application's <c>runtimes</c> folder.</summary>
/// <remarks>
/// The runtime does not search that folder itself, because the project file excludes the native assets of the DuckDB
/// package in order to copy them selectively.
/// </remarks>
internal static class DuckDbLibrary
{
    private static readonly Lazy<nint> Handle = new(Load);

    /// <summary>Loads the library on the first call.</summary>
    /// <exception cref="QueryException">The library is missing or does not work on this system.</exception>
    public static void EnsureLoaded() => _ = Handle.Value;

    private static nint Load()
    {
        var path = Path.Combine(AppContext.BaseDirectory, "runtimes", GetRelativePath());
        if (!NativeLibrary.TryLoad(path, out var handle))
        {
            throw new QueryException(
                $"the DuckDB library could not be loaded from {path}. It is available for Linux (glibc), macOS and "
                + "Windows, on x64 and Arm64. On other systems, open the run's Parquet files with another tool.");
        }

        NativeLibrary.SetDllImportResolver(
            typeof(NativeMethods).Assembly, (name, _, _) => name == "duckdb" ? handle : 0);
        return handle;
    }

    private static string GetRelativePath()
    {
        if (OperatingSystem.IsMacOS())
        {
            return Path.Combine("osx", "native", "libduckdb.dylib");
        }

        var architecture = RuntimeInformation.ProcessArchitecture.ToString().ToLowerInvariant();
        return OperatingSystem.IsWindows()
            ? Path.Combine($"win-{architecture}", "native", "duckdb.dll")
            : Path.Combine($"linux-{architecture}", "native", "libduckdb.so");
    }
}
