using ScenarioGrid.Import.Chains;

namespace ScenarioGrid.Import.Results;

/// <summary>An instance whose parameters come from the chain.</summary>
public sealed record ImportedInstance(string Name, string Kind, ValueList Parameters)
{
    /// <summary>The symbol that a venue trades, or null.</summary>
    public string? Asset { get; init; }

    /// <summary>The symbol that its sellers receive, or null.</summary>
    public string? QuoteAsset { get; init; }

    /// <summary>The addresses of its tokens by symbol, or null if it has none.</summary>
    public IReadOnlyDictionary<string, string>? Addresses { get; init; }
}

/// <summary>A CSV file, with the meaning and origin of each column.</summary>
public sealed record ImportedTable(string FileName, string Text, ValueList Columns);

/// <summary>Everything that an import found. <see cref="ImportFiles"/> turns it into files.</summary>
/// <param name="kind">The kind of import, such as <c>aave-v3</c>.</param>
/// <param name="address">The imported contract.</param>
/// <param name="block">The block that was read.</param>
public sealed class ImportResult(string kind, Address address, PinnedBlock block)
{
    private readonly List<ImportedInstance> _instances = [];
    private readonly List<ImportedTable> _tables = [];
    private readonly List<string> _checks = [];
    private readonly List<string> _warnings = [];

    public string Kind => kind;

    public Address Address => address;

    public PinnedBlock Block => block;

    /// <summary>One sentence with the main figures.</summary>
    public string Summary { get; internal set; } = "";

    /// <summary>The text of a campaign that includes <see cref="ImportFiles.Instances"/>.</summary>
    public string Campaign { get; internal set; } = "";

    /// <summary>The options that the campaign lacks in order to pass, or null.</summary>
    /// <remarks>Unlike a warning, it is in no file, because it no longer applies once the campaign is edited.</remarks>
    public string? Advice { get; internal set; }

    /// <summary>The number of requests that the import needed. It depends on the provider, so no file has it.</summary>
    public int RequestCount { get; internal set; }

    /// <summary>Values that are not parameters, such as the addresses of related contracts.</summary>
    public ValueList Facts { get; } = new();

    /// <summary>The price factor of each of a lender's assets, with the reason for it.</summary>
    public ValueList Factors { get; } = new();

    public IReadOnlyList<ImportedInstance> Instances => _instances;

    public IReadOnlyList<ImportedTable> Tables => _tables;

    /// <summary>The checks that the data passed.</summary>
    public IReadOnlyList<string> Checks => _checks;

    /// <summary>Properties of the contract that the campaign does not represent, or that need attention.</summary>
    public IReadOnlyList<string> Warnings => _warnings;

    /// <summary>Adds an instance and returns the list of its parameters.</summary>
    internal ValueList AddInstance(string name, string instanceKind)
    {
        _instances.Add(new ImportedInstance(name, instanceKind, new ValueList()));
        return _instances[^1].Parameters;
    }

    /// <summary>Records the tokens of the instance that was added last.</summary>
    internal void SetTokens(IEnumerable<Erc20Token> tokens, string? asset = null, string? quoteAsset = null) =>
        _instances[^1] = _instances[^1] with
        {
            Asset = asset,
            QuoteAsset = quoteAsset,
            Addresses = tokens.ToDictionary(token => token.Symbol, token => token.Address.ToString()),
        };

    /// <summary>Adds a table, and returns the list in which to describe its columns.</summary>
    /// <param name="fileName">The name of the file.</param>
    /// <param name="lines">The header and the rows.</param>
    internal ValueList AddTable(string fileName, IEnumerable<string> lines)
    {
        _tables.Add(new ImportedTable(fileName, string.Join('\n', lines) + "\n", new ValueList()));
        return _tables[^1].Columns;
    }

    internal void AddCheck(string text) => _checks.Add(text);

    internal void Warn(string text) => _warnings.Add(text);
}
