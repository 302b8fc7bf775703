using System.CommandLine;
using System.Globalization;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Commands.Runs;

/// <summary>The <c>verify</c> command: recomputes a sample of cells and compares the results bit for bit.</summary>
internal static class VerifyCommand
{
    private const int MaxSampleSize = 50;
    private const int MinSampleSize = 3;

    public static Command Create()
    {
        var run = new RunInput();
        var cells = new Option<string?>("--cells")
        {
            Description = "Number of configurations to check, or all (default: 5 %, between 3 and 50)",
            HelpName = "n",
        };
        var cell = new Option<long?>("--cell") { Description = "Check this configuration only", HelpName = "n" };
        var output = CommonOptions.Output("table", "json");
        var command = new Command("verify",
            "Check that a run is reproducible bit for bit.\n\n"
            + "Recomputes a sample of configurations locally with another block size. The exit code is 1 if any result "
            + "differs. With --cells all, the simulations after the sweep are checked too."
            + "\n\nExample: scenariogrid verify oracle-window-01 --cells 10"
            + ClusterOption.RunHelp);
        run.AddTo(command);
        CommonOptions.AddTo(command, cells, cell, output);
        command.SetAction(async (parsed, stop) =>
        {
            var terminal = new Terminal(noColor: true);
            using var folder = await run.OpenAsync(parsed, terminal, stop);
            var requestedCell = parsed.GetValue(cell);
            var count = GetSampleSize(parsed.GetValue(cells), folder.Count);
            var sample = requestedCell is null
                ? ReproducibilityCheck.Sample(folder.Campaign.Seed, folder.Read(), count)
                : [.. folder.Read().Where(r => r.Cell == requestedCell).Take(1)];
            if (sample.Count == 0)
            {
                var message = requestedCell is null
                    ? $"{folder.Id} has no results to check"
                    : FormattableString.Invariant($"{folder.Id} has no result of configuration {requestedCell}");
                throw new CommandException(ExitCode.NotFound, message);
            }

            var plan = new ScenarioPlan(
                folder.Campaign, ReproducibilityCheck.GetAlternativeBlockSize(folder.Manifest.BlockPaths));
            var done = 0;
            var different = ReproducibilityCheck.FindMismatches(plan, sample, () =>
                ShowProgress(terminal, Interlocked.Increment(ref done), sample.Count), stop);
            var isDecisionEqual = parsed.GetValue(cells) == "all" ? CheckDecision(folder, stop) : null;
            terminal.HideProgress();
            Print(folder, sample.Count, different, isDecisionEqual, parsed.GetValue(output)!);
            var lacksDecision = parsed.GetValue(cells) == "all" && StoredDecision.IsLost(folder);
            if (lacksDecision)
            {
                terminal.WriteMessage($"the evidence for the verdict of {folder.Id} is missing or damaged; compute it "
                    + $"with: {RunHints.FormatResumeCommand(folder)}");
            }

            return different.Count > 0 || isDecisionEqual == false || lacksDecision ? ExitCode.Failed : ExitCode.Ok;
        });
        return command;
    }

    /// <summary>Returns true if the stored evidence of the decision is reproduced, or null if there is none.</summary>
    private static bool? CheckDecision(RunFolder folder, CancellationToken stop)
    {
        var hash = folder.ResultHash;
        if (StoredDecision.Read(folder, hash) is not { } stored)
        {
            return null;
        }

        var options = new ParallelOptions
        {
            MaxDegreeOfParallelism = Environment.ProcessorCount,
            CancellationToken = stop,
        };
        var runner = new LocalCaseRunner(folder.Campaign, options) { Rate = folder.Manifest.GetSweepRate() };
        var computed = folder.Digest.Decision.GatherEvidence(
            runner, cell => folder.Find(cell)!, forReport: stored.Reruns is not null, stop);
        return DecisionFormat.Write(computed, hash).AsSpan().SequenceEqual(DecisionFormat.Write(stored, hash));
    }

    private static int GetSampleSize(string? text, long resultCount)
    {
        if (text == "all")
        {
            return (int)resultCount;
        }

        if (text is null)
        {
            return Math.Clamp((int)Math.Ceiling(resultCount * 0.05), MinSampleSize, MaxSampleSize);
        }

        var isNumber = int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var count);
        CommonOptions.Require(isNumber && count > 0, $"--cells is '{text}'; write a positive integer, or all");
        return count;
    }

    private static void ShowProgress(Terminal terminal, int done, int cells) =>
        terminal.ShowProgress(new ProgressUpdate(
            ProgressPhase.Verify, FormattableString.Invariant($"checked {done}/{cells}"), done, cells));

    private static void Print(
        RunFolder folder, int count, IReadOnlyList<long> different, bool? isDecisionEqual, string output)
    {
        if (output == "json")
        {
            JsonOutput.Print(json =>
            {
                json.WriteString("run", folder.Id);
                json.WriteNumber("checked", count);
                json.WriteNumber("equal", count - different.Count);
                json.WriteStartArray("different");
                foreach (var cell in different)
                {
                    json.WriteNumberValue(cell);
                }

                json.WriteEndArray();
                if (isDecisionEqual is { } isEqual)
                {
                    json.WriteBoolean("decisionEqual", isEqual);
                }
            });
            return;
        }

        var equal = count - different.Count;
        Terminal.WriteLine(
            FormattableString.Invariant($"{folder.Id}: {count} of {folder.Count} configurations checked, ")
            + FormattableString.Invariant($"{equal} equal, {different.Count} different"));
        foreach (var cell in different.Take(20))
        {
            Terminal.WriteLine(FormattableString.Invariant($"configuration {cell} differs"));
        }

        if (isDecisionEqual is { } isReproduced)
        {
            Terminal.WriteLine($"the simulations after the sweep {(isReproduced ? "are equal" : "differ")}");
        }
    }
}
