namespace ScenarioGrid.Engine.Diagnostics;

/// <summary>The search for the known name that is closest to a mistyped one.</summary>
/// <remarks>
/// Names are compared ignoring case, <c>-</c> and <c>_</c>, so <c>liquidation_threshold</c> finds
/// <c>liquidationThreshold</c>. The distance counts insertions, deletions, replacements and swaps of neighbours
/// (Damerau-Levenshtein in its optimal string alignment form). The allowed distance is a third of the length, and at
/// least 1. If one name is a suffix of the other, like <c>window</c> and <c>challengeWindow</c>, the distance is at
/// most 2. A suggestion never adds, drops or replaces a unit, because the value would stay valid at another scale.
/// </remarks>
public static class Suggestion
{
    private const int MaxLength = 64;

    /// <summary>Minimum length of a name that counts as a suffix of another.</summary>
    private const int MinSuffixLength = 4;

    /// <summary>Shorter units are one edit from other units, as <c>mo</c> and <c>ms</c> are from <c>m</c>.</summary>
    private const int MinUnitLength = 3;

    private static readonly string[] UnitEndings = ["usd", "bps", "pct", "percent", "wei", "tokens"];

    /// <summary>Returns the nearest known name, or null if none is close enough. The first one wins a tie.</summary>
    public static string? FindNearest(string typed, IEnumerable<string> known)
    {
        WorkBudget.Check();
        if (typed.Length is 0 or > MaxLength)
        {
            return null;
        }

        var folded = Normalise(typed);
        string? best = null;
        var bestDistance = Math.Max(1, folded.Length / 3) + 1;
        foreach (var name in known)
        {
            var candidate = Normalise(name);
            var isSuffix = Math.Min(folded.Length, candidate.Length) >= MinSuffixLength
                && (folded.EndsWith(candidate, StringComparison.Ordinal)
                    || candidate.EndsWith(folded, StringComparison.Ordinal));
            if (candidate.Length > MaxLength
                || (!isSuffix && Math.Abs(candidate.Length - folded.Length) >= bestDistance))
            {
                continue;
            }

            var distance = Math.Min(Distance(folded, candidate), isSuffix ? 2 : int.MaxValue);
            // The names must share at least one letter, so one single-letter name never suggests another.
            if (distance < bestDistance && distance < Math.Max(folded.Length, candidate.Length)
                && !ChangesUnit(folded, candidate, distance))
            {
                best = name;
                bestDistance = distance;
            }
        }

        return best;
    }

    /// <summary>Returns <c> (did you mean 'x'?)</c> for a message, or an empty string if no name is close.</summary>
    public static string Text(string typed, IEnumerable<string> known) =>
        FindNearest(typed, known) is { } name ? $" (did you mean '{name}'?)" : "";

    /// <summary>Returns the suggestion for a unit symbol, which may only correct its spelling.</summary>
    public static string UnitText(string typed, IEnumerable<string> known)
    {
        var parts = typed.Split('/');
        bool IsSameUnit(string[] others) =>
            others.Length == parts.Length && parts.Zip(others, IsSpellingOfUnit).All(isSame => isSame);

        return Text(typed, known.Where(symbol => IsSameUnit(symbol.Split('/'))));
    }

    /// <summary>Returns whether two names differ by at most one edit, apart from case and separators.</summary>
    internal static bool IsWithinOneEdit(string one, string other) => Distance(Normalise(one), Normalise(other)) <= 1;

    /// <summary>Computes the minimum number of edits and adjacent swaps that turn one text into the other.</summary>
    public static int Distance(string a, string b)
    {
        // Three rows of the table of prefix distances are enough: a swap looks two rows back.
        var before = new int[b.Length + 1];
        var above = new int[b.Length + 1];
        var row = new int[b.Length + 1];
        for (var j = 0; j <= b.Length; j++)
        {
            above[j] = j;
        }

        for (var i = 1; i <= a.Length; i++)
        {
            row[0] = i;
            for (var j = 1; j <= b.Length; j++)
            {
                var replaced = above[j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1);
                row[j] = Math.Min(replaced, 1 + Math.Min(above[j], row[j - 1]));
                if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1])
                {
                    row[j] = Math.Min(row[j], before[j - 2] + 1);
                }
            }

            (before, above, row) = (above, row, before);
        }

        return above[b.Length];
    }

    /// <remarks>A single edit can add a sign such as %, but can only misspell a word such as usd.</remarks>
    private static bool ChangesUnit(string typed, string candidate, int distance)
    {
        bool EndsOnlyOne(string unit) =>
            typed.EndsWith(unit, StringComparison.Ordinal) != candidate.EndsWith(unit, StringComparison.Ordinal);

        return "%$".Any(sign => typed.Contains(sign) != candidate.Contains(sign))
            || (distance > 1 && Array.Exists(UnitEndings, EndsOnlyOne));
    }

    /// <remarks>A letter at either end may be a multiple, as in kUSD, USDm and gwei.</remarks>
    private static bool IsSpellingOfUnit(string typed, string unit)
    {
        if (Math.Min(typed.Length, unit.Length) < MinUnitLength)
        {
            return typed == unit;
        }

        return char.ToLowerInvariant(typed[0]) == char.ToLowerInvariant(unit[0])
            && char.ToLowerInvariant(typed[^1]) == char.ToLowerInvariant(unit[^1]) && IsWithinOneEdit(typed, unit);
    }

    private static string Normalise(string name)
    {
        Span<char> folded = stackalloc char[Math.Min(name.Length, MaxLength + 1)];
        var length = 0;
        foreach (var c in name)
        {
            if (c is not ('-' or '_') && length < folded.Length)
            {
                folded[length++] = char.ToLowerInvariant(c);
            }
        }

        return folded[..length].ToString();
    }
}
