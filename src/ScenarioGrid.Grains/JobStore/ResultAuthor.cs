namespace ScenarioGrid.Grains.JobStore;

/// <summary>The name under which a shard records the silos that computed a result.</summary>
/// <remarks>
/// The author is normally one silo. If other silos computed partitions or ranges without verification, the author is
/// joint and names all of them. Stored values contribute under a name of their own (<see cref="NameValues"/>), so that
/// they can be distrusted without a blame on their silo.
/// </remarks>
internal static class ResultAuthor
{
    private const char Separator = '+';
    private const string ValuesPrefix = "values:";

    /// <summary>Returns the author of a result.</summary>
    /// <param name="silo">The silo that held the task.</param>
    /// <param name="contributors">The other silos that computed unverified parts.</param>
    public static string Create(string silo, IEnumerable<string> contributors) =>
        string.Join(Separator, contributors.Order(StringComparer.Ordinal).Prepend(silo));

    /// <summary>Returns true if an author consists of several silos.</summary>
    public static bool IsJoint(string author) => author.Contains(Separator, StringComparison.Ordinal);

    /// <summary>Returns true if an author includes one of these silos, or their values.</summary>
    public static bool IncludesAny(string author, IReadOnlySet<string> silos) =>
        silos.Count > 0 && author.Split(Separator).Any(name => silos.Contains(name) || silos.Contains(GetSilo(name)));

    /// <summary>Returns the name of the values that a silo has stored.</summary>
    public static string NameValues(string silo) => ValuesPrefix + silo;

    /// <summary>Returns the names of the stored values of all silos in an author.</summary>
    public static IEnumerable<string> NameAllValues(string author) =>
        author.Split(Separator, StringSplitOptions.RemoveEmptyEntries).Select(name => NameValues(GetSilo(name)));

    private static string GetSilo(string name) =>
        name.StartsWith(ValuesPrefix, StringComparison.Ordinal) ? name[ValuesPrefix.Length..] : name;
}
