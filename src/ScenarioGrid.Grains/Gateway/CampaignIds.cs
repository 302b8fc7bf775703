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

    /// <summary>Returns the id under which a submission is stored, or null if the caller requested no id.</summary>
    public async Task<string?> ToStoredIdAsync(string? id, Caller caller)
    {
        if (id is null || caller.Role == Role.Operator)
        {
            return id;
        }

        var known = await campaigns.FindAsync([WithOwner(id, caller), id]);
        var needsSuffix = known[0] is not null || (known[1] is { } other && !MaySee(other, caller));
        return needsSuffix ? WithOwner(id, caller) : id;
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
