using System.Collections.Frozen;

namespace ScenarioGrid.Engine.Renames;

/// <summary>The table of all old names that are still accepted. It is read from an embedded data file.</summary>
/// <remarks>
/// The owner of a name is what it belongs to, such as the kind of a parameter (see <see cref="RenameScope"/>).
/// </remarks>
public static class RenameTable
{
    /// <summary>The owner of top-level keys, of kinds and of the total cost.</summary>
    public const string CampaignOwner = "campaign";

    /// <summary>The owner of the top-level keys of the input file of <c>model-check</c>.</summary>
    public const string ModelOwner = "model";

    private const string Resource = "ScenarioGrid.Renames";

    /// <summary>All renames in the order of the table.</summary>
    public static IReadOnlyList<Rename> All { get; } = Read();

    private static FrozenDictionary<OwnedName, Rename> ByOldName { get; } = All
        .SelectMany(rename => rename.Owners.Select(owner => (Owner: owner, Rename: rename)))
        .ToFrozenDictionary(row => new OwnedName(row.Rename.Scope, row.Owner, row.Rename.OldName), row => row.Rename);

    private static FrozenSet<string> OldNames { get; } = All.Select(rename => rename.OldName).ToFrozenSet();

    /// <summary>Returns the rename of a name, or null if the owner never had that name or still has it.</summary>
    public static Rename? Find(RenameScope scope, string owner, string name) =>
        ByOldName.GetValueOrDefault(new OwnedName(scope, owner, name));

    /// <summary>Returns a name of the form <c>kind</c> or <c>kind.member</c> with current names.</summary>
    /// <param name="name">The name of a kind, or of one of its parameters or ports.</param>
    /// <param name="warn">Receives each rename that is applied.</param>
    public static string RenameTopic(string name, Action<Rename> warn)
    {
        var parts = name.Split('.', 2);
        if (Find(RenameScope.Kind, CampaignOwner, parts[0]) is { } kind)
        {
            parts[0] = kind.NewName;
            warn(kind);
        }

        if (parts is [var owner, var member]
            && (Find(RenameScope.Parameter, owner, member) ?? Find(RenameScope.Measure, owner, member)) is { } rename)
        {
            parts[1] = rename.NewName;
            warn(rename);
        }

        return string.Join('.', parts);
    }

    /// <summary>Returns true if any owner had this name in an earlier release.</summary>
    internal static bool IsOldName(string name) => OldNames.Contains(name);

    private static Rename[] Read()
    {
        using var reader = new StreamReader(typeof(RenameTable).Assembly.GetManifestResourceStream(Resource)!);
        var lines = reader.ReadToEnd()
            .Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        return [.. lines.Where(line => line[0] != '#').Select(Parse)];
    }

    private static Rename Parse(string line)
    {
        var columns = line.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return new Rename(Enum.Parse<RenameScope>(columns[0], ignoreCase: true), columns[1], columns[2], columns[3..]);
    }

    private readonly record struct OwnedName(RenameScope Scope, string Owner, string Name);
}
