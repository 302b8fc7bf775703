using System.CommandLine;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Commands.Cluster;

/// <summary>The <c>retry</c> command: recomputes the failed, damaged and disputed cells of a campaign.</summary>
internal static class RetryCommand
{
    public static Command Create()
    {
        var builder = new CampaignCommandBuilder();
        return builder.Create("retry", "Recompute the failed, damaged or disputed configurations.\n\n"
            + "The campaign must have completed. The next 'show' updates the local run folder.\n\n"
            + "Example: scenariogrid retry coupled-crisis-01",
            async (link, parsed, terminal, _) =>
        {
            var before = await link.FindAsync(parsed.GetValue(builder.Campaign)!);
            var id = before.Campaign;
            await link.Service.RetryAsync(id, link.Caller);
            Terminal.WriteLine(before.Failed > 0
                ? FormattableString.Invariant($"{id}: {before.Failed} configurations will be recomputed")
                : $"{id}: no configuration failed; checking all results and recomputing any that are damaged");
            terminal.WriteMessage($"next: scenariogrid watch {id}, or: scenariogrid show {id}");
            return ExitCode.Ok;
        });
    }
}
