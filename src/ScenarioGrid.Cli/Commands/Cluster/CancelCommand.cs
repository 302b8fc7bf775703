using System.CommandLine;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Commands.Cluster;

/// <summary>The <c>cancel</c> command: cancels a campaign on a cluster.</summary>
internal static class CancelCommand
{
    public static Command Create()
    {
        var builder = new CampaignCommandBuilder();
        builder.Campaign.Description = "Complete campaign id";
        var reason = new Option<string>("--reason")
        {
            Description = "Reason to record in the log",
            HelpName = "text",
            DefaultValueFactory = _ => "",
        };
        return builder.Create("cancel", "Cancel a campaign.\n\n"
            + "The finished configurations of a campaign remain available to 'show'.\n\n"
            + "Example: scenariogrid cancel coupled-crisis-01 --reason \"wrong seed\"", async (link, parsed, _, _) =>
        {
            var name = parsed.GetValue(builder.Campaign)!;
            var id = (await link.FindExactAsync(name)).Campaign;
            var status = await link.Service.CancelAsync(id, parsed.GetValue(reason)!, link.Caller);
            Terminal.WriteLine(ClusterProgress.Summarise(status));
            return ExitCode.Ok;
        }, reason);
    }
}
