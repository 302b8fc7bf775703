namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The tables of one campaign, by hash.</summary>
public sealed class TableSet
{
    /// <summary>The maximum total size of a campaign's tables in bytes.</summary>
    public const int MaxBytes = 64 * 1024 * 1024;

    /// <summary>The name of the folder beside a campaign file that contains one file per table, named by hash.
    /// </summary>
    public const string FolderName = "tables";

    private readonly SortedDictionary<string, Table> _tables = new(StringComparer.Ordinal);

    /// <summary>Creates a set. Equal tables count once.</summary>
    /// <exception cref="TableException">The tables are larger than <see cref="MaxBytes"/> in total.</exception>
    public TableSet(IEnumerable<Table> tables)
    {
        var totalBytes = 0L;
        foreach (var table in tables)
        {
            if (_tables.TryAdd(table.Hash, table))
            {
                totalBytes += table.Bytes.Length;
                CheckSize(totalBytes);
            }
        }
    }

    /// <summary>The set without tables.</summary>
    public static TableSet Empty { get; } = new([]);

    /// <summary>The tables, ordered by hash.</summary>
    public IReadOnlyCollection<Table> All => _tables.Values;

    /// <summary>Returns the table with a hash, or null.</summary>
    public Table? Find(string hash) => _tables.GetValueOrDefault(hash);

    /// <summary>Checks that a total size is allowed for one campaign.</summary>
    /// <exception cref="TableException">The size exceeds <see cref="MaxBytes"/>.</exception>
    public static void CheckSize(long totalBytes)
    {
        if (totalBytes > MaxBytes)
        {
            throw new TableException(
                $"the campaign's tables exceed {MaxBytes >> 20} MiB in total; use fewer or shorter input files");
        }
    }

    /// <summary>Reads and verifies tables that are stored beside a campaign file. Omits those that are absent.
    /// </summary>
    /// <param name="campaignFolder">The folder that contains the campaign file.</param>
    /// <param name="hashes">The hashes of the wanted tables.</param>
    /// <exception cref="TableException">A file does not match its hash, or the tables are too large.</exception>
    public static TableSet Read(string campaignFolder, IEnumerable<string> hashes) =>
        new(hashes.Select(hash => ReadTable(campaignFolder, hash)).OfType<Table>());

    private static Table? ReadTable(string campaignFolder, string hash)
    {
        if (!Table.IsHash(hash))
        {
            return null;
        }

        var path = Path.Combine(campaignFolder, FolderName, hash);
        var file = new FileInfo(path);
        if (!file.Exists)
        {
            return null;
        }

        // Pipes and devices have length 0, and a link could lead to one of them.
        var isReadable = file is { LinkTarget: null, Length: > 0 and <= Table.MaxBytes };
        var table = isReadable ? new Table(File.ReadAllBytes(path)) : null;
        return table?.Hash == hash
            ? table
            : throw new TableException($"{path} is damaged: it is not a regular file whose SHA-256 equals its name; "
                + "restore it, or start a new run from the original files");
    }
}
