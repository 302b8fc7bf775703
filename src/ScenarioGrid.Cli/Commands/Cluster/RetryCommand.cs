using System.CommandLine;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Commands.Cluster;

/// <summary>scenariogrid retry: has the failed cells of a campaign computed again.</summary>
public static class RetryCommand
{
    public static Command Create()
    {
        var verb = new ClusterVerb();
        return verb.Create("retry", "Compute the failed cells of a completed campaign again, and those whose stored "
            + "results are damaged; their new results replace the old ones, in the run folder with the next show.\n\n"
            + "Example: scenariogrid retry coupled-crisis-01",
            async (link, parsed, terminal, _) =>
        {
            var before = await link.FindAsync(parsed.GetValue(verb.Campaign)!);
            var id = before.Campaign;
            await link.Front.RetryAsync(id, ClusterLink.Caller);
            Terminal.Line(before.Failed > 0
                ? FormattableString.Invariant($"{id}: {before.Failed} cells are computed again")
                : $"{id}: no cell failed; all results are checked, and damaged ones are computed again");
            terminal.Note($"next: scenariogrid watch {id} | scenariogrid show {id}");
            return ExitCode.Ok;
        });
    }
}
