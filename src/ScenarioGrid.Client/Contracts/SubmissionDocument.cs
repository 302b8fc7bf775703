namespace ScenarioGrid.Client.Contracts;

/// <summary>A campaign as it was submitted.</summary>
/// <param name="Text">The campaign file with all overrides applied.</param>
/// <param name="BlockPaths">Number of paths in a block.</param>
/// <param name="Partitioned">True if the scenario's instances are divided among several silos.</param>
/// <param name="Priority">low, normal or high.</param>
/// <param name="Id">The requested id, or null.</param>
public sealed record SubmissionDocument(string Text, int BlockPaths, bool Partitioned, Priority Priority, string? Id)
    : ApiDocument
{
    /// <inheritdoc cref="CampaignSubmission.FollowUp"/>
    public string? FollowUp { get; init; }

    /// <summary>Creates the document for a submission.</summary>
    public static SubmissionDocument From(CampaignSubmission submission) =>
        new(submission.Text, submission.BlockPaths, submission.IsPartitioned, submission.Priority, submission.Id)
        {
            FollowUp = submission.FollowUp,
        };

    /// <summary>Converts the document back to a submission.</summary>
    public CampaignSubmission ToSubmission() =>
        new(Text, BlockPaths, Partitioned, Priority, Id) { FollowUp = FollowUp };
}
