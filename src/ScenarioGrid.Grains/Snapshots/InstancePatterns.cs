using System.IO.Enumeration;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;

namespace ScenarioGrid.Grains.Snapshots;

/// <summary>Patterns of registered instances, in which * matches any text.</summary>
public static class InstancePatterns
{
    /// <summary>Returns the matching names. Only a pattern with OWNER: matches instances of other users.</summary>
    /// <exception cref="GridException">The registry cannot be read.</exception>
    public static async Task<List<string>> MatchAsync(
        string pattern, IEnumerable<InstanceStatus> visible, IRegistryService registry, Caller caller)
    {
        bool Matches(string name) => FileSystemName.MatchesSimpleExpression(pattern, name, ignoreCase: false);
        if (pattern.Contains(':', StringComparison.Ordinal))
        {
            return [.. visible.Select(status => status.Id).Where(Matches)];
        }

        var names = visible.Where(status => Matches(status.Name)).ToLookup(status => status.Owner, s => s.Name);
        foreach (var owned in names)
        {
            try
            {
                // A token can name another user than the caller, so the registry must identify the owner.
                return [.. names[(await registry.GetInstanceAsync(owned.First(), caller)).Owner]];
            }
            catch (GridException e) when (e.Code == GridErrorCode.UnknownInstance)
            {
                // These instances belong to another user.
            }
        }

        return [];
    }
}
