using System.Text;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Commands.Inputs;

/// <summary>Keeps the id of a submitted campaign distinct from the ids of other runs on this machine.</summary>
/// <remarks>A cluster and a folder of runs number campaigns independently. If both used one id, the results could
/// not be downloaded, and <c>show</c> and <c>report</c> would display the verdict of the wrong run.</remarks>
internal static class SubmissionId
{
    private const int HashLength = 8;
    private const int MaxNameLength = 48;

    /// <summary>Returns the id to submit under, or null if the cluster may number the campaign.</summary>
    /// <param name="submission">The submission, with the id that the user asked for, if any.</param>
    /// <param name="campaign">The submitted campaign.</param>
    /// <param name="runsFolder">The folder of runs on this machine.</param>
    /// <exception cref="CommandException">The requested id belongs to a local run.</exception>
    public static string? Choose(CampaignSubmission submission, Campaign campaign, string runsFolder)
    {
        var localRuns = RunFolder.ListIds(runsFolder)
            .Select(id => TryReadManifest(Path.Combine(runsFolder, id)))
            .OfType<RunManifest>()
            .Where(run => run.Cluster is null);
        if (submission.Id is { } requested)
        {
            CommonOptions.Require(localRuns.All(run => run.Run != requested),
                $"--id {requested}: {runsFolder} has a local run with this id; choose another id");
            return requested;
        }

        return localRuns.All(run => run.Campaign != campaign.Name) ? null : FromContent(submission, campaign);
    }

    /// <summary>Returns an id that depends only on what is submitted, and that no numbered run has.</summary>
    /// <remarks>Submitting the same file twice gives the same campaign.</remarks>
    public static string FromContent(CampaignSubmission submission, Campaign campaign)
    {
        var inputHash = RunFolder.ComputeInputHash(Encoding.UTF8.GetBytes(submission.Text));
        var version = RunVersion.Compute(campaign.Catalog);
        var content = FormattableString.Invariant(
            $"{inputHash} {submission.BlockPaths} {submission.IsPartitioned} {submission.Priority} {version}");
        var suffix = RunFolder.ComputeInputHash(Encoding.UTF8.GetBytes(content + submission.FollowUp))[..HashLength];
        return $"{campaign.Name[..Math.Min(campaign.Name.Length, MaxNameLength)]}-{suffix}";
    }

    private static RunManifest? TryReadManifest(string folder)
    {
        try
        {
            return RunManifest.Read(Path.Combine(folder, RunLayout.Manifest));
        }
        catch (Exception e) when (e is RunFolderException or IOException or UnauthorizedAccessException)
        {
            // A broken folder cannot be shown, so it cannot be mistaken for the submitted campaign.
            return null;
        }
    }
}
