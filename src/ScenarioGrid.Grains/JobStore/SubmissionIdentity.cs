using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.JobStore;

/// <summary>The keys under which a submission is stored, and the campaign that already has them.</summary>
/// <param name="StoredId">The id in the store, or null if the caller requested no id.</param>
/// <param name="ContentHash">The result of <see cref="CampaignRepository.ComputeContentHash"/>.</param>
/// <param name="Known">The campaign with that id or hash, or null.</param>
internal sealed record SubmissionIdentity(string? StoredId, string ContentHash, CampaignRecord? Known)
{
    /// <summary>The response if the submission repeats an accepted one, or else null.</summary>
    public SubmitResponse? Existing =>
        Known is { State: not CampaignState.Cancelled, IsRemoving: false } && Known.SubmittedHash == ContentHash
            ? new SubmitResponse(Known.Id, IsNew: false, Known.Cells)
            : null;
}
