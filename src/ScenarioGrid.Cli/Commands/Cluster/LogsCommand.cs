using System.CommandLine;
using System.Globalization;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Cli.Commands.Cluster;

/// <summary>The <c>logs</c> command: prints the event log of a campaign on a cluster.</summary>
internal static class LogsCommand
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    public static Command Create()
    {
        var builder = new CampaignCommandBuilder();
        var follow = new Option<bool>("--follow", "-f") { Description = "Keep printing until the campaign ends" };
        return builder.Create("logs", "Print the event log of a campaign.\n\n"
            + "Example: scenariogrid logs coupled-crisis-01 --follow", async (link, parsed, _, stop) =>
        {
            var id = (await link.FindAsync(parsed.GetValue(builder.Campaign)!)).Campaign;
            for (var next = 0L; ; await Task.Delay(PollInterval, stop))
            {
                // Read the status first. If the campaign has ended by then, the log is complete.
                var hasEnded = !parsed.GetValue(follow)
                    || (await link.Service.GetStatusAsync(id, link.Caller)).HasEnded;
                next = await PrintAsync(link, id, next);
                if (hasEnded)
                {
                    return ExitCode.Ok;
                }
            }
        }, follow);
    }

    private static async Task<long> PrintAsync(GridClient link, string id, long next)
    {
        LogPage page;
        do
        {
            page = await link.Service.GetLogAsync(id, next, link.Caller);
            foreach (var line in page.Lines)
            {
                var time = DateTimeOffset.FromUnixTimeMilliseconds(line.Ms).UtcDateTime;
                var text = time.ToString("yyyy-MM-ddTHH:mm:ss.fffZ", CultureInfo.InvariantCulture);
                Terminal.WriteLine($"{text}  {line.Text}");
            }

            next = page.Next;
        }
        while (page.Lines.Length > 0);
        return next;
    }
}
