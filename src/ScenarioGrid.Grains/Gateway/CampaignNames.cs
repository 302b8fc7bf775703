using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Gateway;

/// <summary>Ids of campaigns as their owners know them: nobody can find out which ids others have.</summary>
/// <remarks>
/// An id that somebody else has already is kept with its owner's name behind it. The owner never sees that name, so an
/// answer is the same whether others have the id or not; operators see all ids as they are kept.
/// </remarks>
public sealed class CampaignNames(CampaignLedger campaigns)
{
    /// <summary>The campaign that a caller means, or null when there is none that the caller may see.</summary>
    public async Task<CampaignRecord?> Find(string id, Caller caller) =>
        (await campaigns.Find(caller.Role == Role.Operator ? [id] : [Kept(id, caller), id]))
            .FirstOrDefault(r => r is not null && MaySee(r, caller));

    /// <summary>The id under which what a caller hands in is kept; null where none is asked for.</summary>
    public async Task<string?> ToKeep(string? id, Caller caller)
    {
        if (id is null || caller.Role == Role.Operator)
        {
            return id;
        }

        var known = await campaigns.Find([Kept(id, caller), id]);
        return known[0] is not null || (known[1] is { } other && !MaySee(other, caller)) ? Kept(id, caller) : id;
    }

    /// <summary>An id as a caller sees it.</summary>
    public static string Shown(string id, Caller caller) =>
        caller.Role != Role.Operator && id.EndsWith($"@{caller.Name}", StringComparison.Ordinal)
            ? id[..^(caller.Name.Length + 1)]
            : id;

    /// <summary>True when a campaign is the caller's, or the caller an operator.</summary>
    public static bool MaySee(CampaignRecord record, Caller caller) =>
        caller.Role == Role.Operator || record.Owner == caller.Name;

    private static string Kept(string id, Caller caller) => $"{id}@{caller.Name}";
}
