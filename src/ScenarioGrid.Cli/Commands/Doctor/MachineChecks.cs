using System.Numerics;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.DevCluster;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Hosting;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Commands.Doctor;

/// <summary>The checks of the runtime, the file system and the programs that ScenarioGrid uses.</summary>
internal static class MachineChecks
{
    private const long Gibibyte = 1L << 30;
    private const string OtherFolder = $"another folder with --runs or {CommonOptions.RunsVariable}.";

    public static Diagnosis CheckRuntime()
    {
        var detail = $"ScenarioGrid {EngineVersion.Compute(BuiltInComponents.Catalog)} on {RunFolder.MachineText}";
        var isNative = RuntimeInformation.ProcessArchitecture == RuntimeInformation.OSArchitecture;
        return isNative && Environment.Is64BitProcess
            ? Diagnosis.Pass(detail)
            : Diagnosis.Warn($"{detail}; the runtime is emulated or has 32 bits",
                "Install the 64-bit .NET SDK for this processor, and reinstall the tool.");
    }

    public static Diagnosis CheckVectors()
    {
        if (!Vector.IsHardwareAccelerated)
        {
            return Diagnosis.Warn("SIMD is off, so runs are slow", "Remove the variable DOTNET_EnableHWIntrinsic.");
        }

        var detail = FormattableString.Invariant($"{Vector<byte>.Count * 8}-bit SIMD");
        return Avx512F.IsSupported && Vector<byte>.Count < Vector512<byte>.Count
            ? Diagnosis.Warn($"{detail}, but the processor supports 512 bits",
                $"Set {string.Join(" and ", WideVectors.Variables)} to 512 for faster runs with the same results.")
            : Diagnosis.Pass(detail);
    }

    /// <summary>Creates, locks and deletes a run in the folder of runs, or in its parent if it is missing.</summary>
    public static Diagnosis CheckRunsFolder(string runs)
    {
        try
        {
            var probe = Path.Combine(FindExistingPath(runs), $".doctor-{Guid.NewGuid():N}");
            Directory.CreateDirectory(probe);
            try
            {
                using var run = RunFolder.Create(
                    probe, id: null, ReferenceSimulation.Read(), ScenarioPlan.DefaultBlockPaths, DateTime.UtcNow);
                return RunFolder.IsLocked(run.FullPath)
                    ? Diagnosis.Pass($"{runs} is writable and supports locks")
                    : Diagnosis.Warn($"{runs} does not support locks, so two processes could write the same run",
                        $"Choose {OtherFolder}");
            }
            finally
            {
                Directory.Delete(probe, recursive: true);
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return Diagnosis.Fail($"cannot write to {runs}: {e.Message}", $"Allow writing, or choose {OtherFolder}");
        }
    }

    public static Diagnosis CheckDiskSpace(string runs)
    {
        try
        {
            var free = new DriveInfo(FindExistingPath(runs)).AvailableFreeSpace;
            var detail = FormattableString.Invariant($"{(double)free / Gibibyte:0.0} GiB free");
            return free >= Gibibyte
                ? Diagnosis.Pass(detail)
                : Diagnosis.Warn(detail, $"Delete old runs with 'scenariogrid rm', or choose {OtherFolder}");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            // A network share on Windows is not a drive.
            return Diagnosis.Skip($"the free space of {runs} cannot be read");
        }
    }

    public static Diagnosis CheckJobStore()
    {
        if (StoreProgram.FindRedis() is { } path)
        {
            return Diagnosis.Pass($"found {path}");
        }

        return GarnetProgram.IsAvailable
            ? Diagnosis.Pass("'cluster up' uses the included Garnet")
            : Diagnosis.Warn("the folder 'store' is missing; only 'cluster up' needs it", "Install the tool again.");
    }

    private static string FindExistingPath(string folder)
    {
        var path = Path.GetFullPath(folder, Environment.CurrentDirectory);
        while (!Path.Exists(path) && Path.GetDirectoryName(path) is { } parent)
        {
            path = parent;
        }

        return path;
    }
}
