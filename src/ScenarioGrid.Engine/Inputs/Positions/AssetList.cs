using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Engine.Inputs.Positions;

/// <summary>The content of a file of assets.</summary>
/// <param name="file">The file's name for messages.</param>
internal sealed class AssetList(string file)
{
    private readonly List<BookAsset> _assets = [];
    private readonly List<Source> _sources = [];
    private readonly Dictionary<string, int> _indices = [];

    /// <summary>The file's name for messages.</summary>
    public string File => file;

    /// <summary>The assets in the order of the file.</summary>
    public IReadOnlyList<BookAsset> Assets => _assets;

    /// <summary>Adds an asset whose name is new.</summary>
    /// <param name="asset">The asset.</param>
    /// <param name="line">Its line in the file.</param>
    /// <param name="unitsPerToken">The amount in the file of positions that equals one token.</param>
    public void Add(BookAsset asset, int line, double unitsPerToken)
    {
        _indices.Add(asset.Name, _assets.Count);
        _assets.Add(asset);
        _sources.Add(new Source(line, unitsPerToken));
    }

    /// <summary>Returns the index of an asset, or null if it is not listed.</summary>
    public int? Find(string name) => _indices.TryGetValue(name, out var index) ? index : null;

    /// <summary>Returns the line of an asset.</summary>
    public int GetLine(int asset) => _sources[asset].Line;

    /// <summary>Converts an amount in the file of positions to whole tokens.</summary>
    public double ToTokens(int asset, double amount) => amount / _sources[asset].UnitsPerToken;

    private readonly record struct Source(int Line, double UnitsPerToken);
}
