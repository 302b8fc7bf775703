using System.CommandLine;
using System.Text.Json;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Cli.Commands.Doctor;

/// <summary>The <c>doctor</c> command: checks the installation and the settings, and suggests fixes.</summary>
internal static class DoctorCommand
{
    public const string Name = "doctor";

    private const int StatusWidth = 9;
    private const int CheckWidth = 17;

    public static Command Create()
    {
        var runs = CommonOptions.Runs();
        var cluster = ClusterOption.Create();
        var output = CommonOptions.Output("table", "json");
        var noColor = CommonOptions.NoColor();
        var command = new Command(Name, "Check the installation and the settings.\n\n"
            + "Also simulates a small campaign to check that this machine gives the reference results bit for bit. "
            + "The exit code is 1 if a check fails. The output contains no secrets.\n\n"
            + "Example: scenariogrid doctor --output json")
        {
            runs, cluster, output, noColor,
        };
        command.SetAction(async (parsed, stop) =>
        {
            var terminal = new Terminal(parsed.GetValue(noColor));
            var results = CheckThisMachine(parsed.GetValue(runs)!, PluginOption.GetPaths(parsed), stop).ToList();
            var connection = await SettingChecks.CheckClusterAsync(parsed.GetValue(cluster), terminal, stop);
            results.Add(new Result("cluster", connection));
            var isOk = results.TrueForAll(result => result.Diagnosis.Status != DiagnosisStatus.Failed);
            if (parsed.GetValue(output) == "json")
            {
                JsonOutput.Print(json => WriteJson(json, results, isOk));
            }
            else
            {
                results.ForEach(result => Print(result, terminal));
            }

            return isOk ? ExitCode.Ok : ExitCode.Failed;
        });
        return command;
    }

    private static IEnumerable<Result> CheckThisMachine(
        string runs, IReadOnlyList<string> plugins, CancellationToken stop)
    {
        yield return Run("runtime", MachineChecks.CheckRuntime);
        yield return Run("vectors", MachineChecks.CheckVectors);
        yield return Run("runs-folder", () => MachineChecks.CheckRunsFolder(runs));
        yield return Run("disk-space", () => MachineChecks.CheckDiskSpace(runs));
        yield return Run("reproducibility", () => ReferenceSimulation.Check(ReferenceSimulation.Hash, stop));
        yield return Run("plugins", () => SettingChecks.CheckPlugins(plugins));
        foreach (var diagnosis in SettingChecks.CheckVariables())
        {
            yield return new Result("variables", diagnosis);
        }

        yield return Run("job-store", MachineChecks.CheckJobStore);
    }

    /// <summary>Runs a check. An unexpected error fails that check and does not stop the others.</summary>
    private static Result Run(string name, Func<Diagnosis> check)
    {
        try
        {
            return new Result(name, check());
        }
        catch (Exception e) when (e is not (OutOfMemoryException or OperationCanceledException))
        {
            return new Result(name, Diagnosis.Fail(e.Message, "Reinstall the tool. Report the error if it remains."));
        }
    }

    private static void Print(Result result, Terminal terminal)
    {
        var status = result.StatusText.PadRight(StatusWidth);
        var label = result.Diagnosis.Status switch
        {
            DiagnosisStatus.Ok => StyledText.Green(status),
            DiagnosisStatus.Warning => StyledText.Yellow(status),
            DiagnosisStatus.Failed => StyledText.Red(status),
            _ => StyledText.Faint(status),
        };
        terminal.WriteItem(label + result.Check.PadRight(CheckWidth), result.Diagnosis.Detail);
        if (result.Diagnosis.Fix is { } fix)
        {
            terminal.WriteItem(new string(' ', StatusWidth + CheckWidth), $"Fix: {fix}");
        }
    }

    private static void WriteJson(Utf8JsonWriter json, List<Result> results, bool isOk)
    {
        json.WriteBoolean("ok", isOk);
        json.WriteStartArray("checks");
        foreach (var result in results)
        {
            json.WriteStartObject();
            json.WriteString("check", result.Check);
            json.WriteString("status", result.StatusText);
            json.WriteString("detail", result.Diagnosis.Detail);
            json.WriteString("fix", result.Diagnosis.Fix);
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }

    private sealed record Result(string Check, Diagnosis Diagnosis)
    {
        public string StatusText => Diagnosis.Status.ToString().ToLowerInvariant();
    }
}
