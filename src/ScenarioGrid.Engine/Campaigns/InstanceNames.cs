namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The valid names of instances that starters derive from the names of assets, markets and folders.</summary>
public static class InstanceNames
{
    /// <summary>An instance's name has up to 64 characters, which leaves room for a role and a chain.</summary>
    private const int MaxLength = 40;

    /// <summary>Returns a name of lower-case ASCII letters, digits and '-', such as usd0pp for USD0++.</summary>
    /// <param name="text">Any text.</param>
    /// <param name="start">The start of a name that would not start with a letter.</param>
    public static string Derive(string text, string start = "token-")
    {
        var name = string.Concat(text.Select(character => character switch
        {
            '+' => 'p',
            '\u20ae' => 't',
            _ => char.IsAsciiLetterOrDigit(character) ? char.ToLowerInvariant(character) : '-',
        }));
        name = name is [>= 'a' and <= 'z', ..] ? name : start + name;
        return name[..Math.Min(name.Length, MaxLength)];
    }

    /// <summary>Returns for each name the ending that makes it distinct: none, or a number from "-2" upwards.</summary>
    public static string[] GetEndings(IReadOnlyList<string> names)
    {
        var taken = names.ToHashSet();
        var seen = new HashSet<string>();
        string FindFree(string name) =>
            Enumerable.Range(2, taken.Count).Select(number => $"-{number}").First(ending => taken.Add(name + ending));
        return [.. names.Select(name => seen.Add(name) ? "" : FindFree(name))];
    }
}
