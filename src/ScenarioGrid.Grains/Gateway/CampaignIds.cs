using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Gateway;

/// <summary>
/// The mapping between the campaign ids that owners see and the ids in the store. It prevents users from discovering
/// each other's ids.
/// </summary>
/// <remarks>
/// If another owner already uses an id, the campaign is stored as <c>id@owner</c>. The owner never sees the suffix, so
/// responses do not reveal whether the id was taken. Operators see the stored ids.
/// </remarks>
internal sealed class CampaignIds(CampaignRepository campaigns)
{
    /// <summary>
    /// Returns the campaign that a caller refers to, or null if there is none that the caller may see.
    /// </summary>
    public async Task<CampaignRecord?> FindAsync(string id, Caller caller) =>
        (await campaigns.FindAsync(caller.Role == Role.Operator ? [id] : [WithOwner(id, caller), id]))
            .FirstOrDefault(r => r is not null && MaySee(r, caller));

    /// <summary>Finds the stored id and the hash of a submission, in one round trip if the submission is new.</summary>
    public async Task<SubmissionIdentity> IdentifyAsync(CampaignSubmission submission, Caller caller, string engine)
    {
        string ComputeHash(string? storedId) =>
            CampaignRepository.ComputeContentHash(submission with { Id = storedId }, caller.Name, engine);

        if (submission.Id is not { } id)
        {
            var hash = ComputeHash(storedId: null);
            return new SubmissionIdentity(StoredId: null, hash, await campaigns.FindByContentAsync(hash));
        }

        // The hash covers the id, so no campaign with another id can have the same hash.
        var suffixedId = WithOwner(id, caller);
        var records = await campaigns.FindAsync([id, suffixedId]);
        var plain = records[0];
        var suffixed = records[1];
        var isTaken = plain is not null && !MaySee(plain, caller);
        var needsSuffix = caller.Role != Role.Operator && (isTaken || suffixed is not null);
        return needsSuffix
            ? new SubmissionIdentity(suffixedId, ComputeHash(suffixedId), suffixed)
            : new SubmissionIdentity(id, ComputeHash(id), plain);
    }

    /// <summary>Converts a stored id to the id that a caller sees.</summary>
    public static string ToVisibleId(string id, Caller caller) =>
        caller.Role != Role.Operator && id.EndsWith($"@{caller.Name}", StringComparison.Ordinal)
            ? id[..^(caller.Name.Length + 1)]
            : id;

    /// <summary>Returns true if the caller owns the campaign or is an operator.</summary>
    public static bool MaySee(CampaignRecord record, Caller caller) =>
        caller.Role == Role.Operator || record.Owner == caller.Name;

    private static string WithOwner(string id, Caller caller) => $"{id}@{caller.Name}";
}
