using System.Runtime.InteropServices;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Engine.Inputs.Positions;

/// <summary>The rows of a file of positions, and their grouping into accounts.</summary>
/// <param name="file">The file's name for messages.</param>
internal sealed class PositionRows(string file)
{
    private readonly Dictionary<string, int> _accountIndices = [];
    private readonly List<string> _ids = [];
    private readonly Dictionary<int, BookMode> _modes = [];

    /// <summary>The index of each account's latest row. <see cref="Row.Previous"/> leads to its other rows.</summary>
    private readonly List<int> _lastRows = [];

    private readonly List<Row> _rows = [];

    /// <summary>The file's name for messages.</summary>
    public string File => file;

    /// <summary>Adds a row.</summary>
    public void Add(string id, Holding holding, PositionSides sides, int line)
    {
        ref var account = ref CollectionsMarshal.GetValueRefOrAddDefault(_accountIndices, ToKey(id), out var exists);
        if (!exists)
        {
            account = _ids.Count;
            _ids.Add(id);
            _lastRows.Add(-1);
        }

        _rows.Add(new Row(holding, sides, line, _lastRows[account]));
        _lastRows[account] = _rows.Count - 1;
    }

    /// <summary>Sets the mode of an account that has a row. Returns false if it already has another.</summary>
    public bool TrySetMode(string id, BookMode mode)
    {
        var account = _accountIndices[ToKey(id)];
        return _modes.TryAdd(account, mode) || _modes[account] == mode;
    }

    /// <summary>Returns the first line of an account, or of its holding of one asset.</summary>
    public int FindLine(BookAccount account, int? asset = null)
    {
        var rows = new List<Row>();
        Collect(_accountIndices[ToKey(account.Id)], rows);
        return rows.Where(row => asset is null || row.Holding.Asset == asset).Min(row => row.Line);
    }

    /// <summary>Creates the accounts that have a balance, and reports duplicate rows.</summary>
    public List<BookAccount> CreateAccounts(AssetList assets, DiagnosticBag problems)
    {
        var accounts = new List<BookAccount>(_ids.Count);
        var rows = new List<Row>();
        var holdings = new List<Holding>();
        var errorLimit = problems.Count + ColumnFile.MaxErrors;
        for (var account = 0; account < _ids.Count; account++)
        {
            Collect(account, rows);
            holdings.Clear();
            for (var i = 0; i < rows.Count; i++)
            {
                var row = rows[i];
                if (i == 0 || rows[i - 1].Holding.Asset != row.Holding.Asset)
                {
                    holdings.Add(row.Holding);
                }
                else if ((rows[i - 1].Sides & row.Sides) == PositionSides.None)
                {
                    // The supply row sorts first and carries the terms.
                    holdings[^1] = holdings[^1] with { Borrowed = row.Holding.Borrowed };
                }
                else if (problems.Count < errorLimit)
                {
                    var asset = Diagnostic.Quote(assets.Assets[row.Holding.Asset].Name);
                    problems.Add(file, row.Line, 1, "DUPLICATE_ROW", $"account {Diagnostic.Quote(_ids[account])} "
                        + $"already has this position in {asset} in line {rows[i - 1].Line}; remove one row or add "
                        + "them up");
                }
            }

            holdings.RemoveAll(holding => holding is { Supplied: 0, Borrowed: 0 });
            if (holdings.Count > 0)
            {
                accounts.Add(CreateAccount(account, holdings));
            }
        }

        return accounts;
    }

    private BookAccount CreateAccount(int account, List<Holding> holdings)
    {
        if (!_modes.TryGetValue(account, out var mode))
        {
            return new BookAccount(_ids[account], holdings.ToArray());
        }

        Holding WithTerms(Holding holding) => holding.Supplied > 0 && mode.Collateral.Contains(holding.Asset)
            ? holding with { Threshold = holding.Threshold ?? mode.Threshold, Bonus = holding.Bonus ?? mode.Bonus }
            : holding;

        return new BookAccount(_ids[account], holdings.Select(WithTerms).ToArray()) { Mode = mode.Name };
    }

    /// <summary>Returns the text that identifies an account. The case of a hexadecimal address is only a checksum.
    /// </summary>
    private static string ToKey(string id) => id is ['0', 'x' or 'X', ..] ? id.ToLowerInvariant() : id;

    /// <summary>Fills a list with the rows of an account, ordered by asset, side and line.</summary>
    private void Collect(int account, List<Row> rows)
    {
        rows.Clear();
        for (var index = _lastRows[account]; index >= 0; index = _rows[index].Previous)
        {
            rows.Add(_rows[index]);
        }

        rows.Sort((one, other) => one.SortKey.CompareTo(other.SortKey));
    }

    private readonly record struct Row(Holding Holding, PositionSides Sides, int Line, int Previous)
    {
        /// <summary>A key that differs between any two rows, so that an unstable sort has only one result.</summary>
        public long SortKey => ((long)Holding.Asset << 40) | ((long)Sides << 32) | (uint)Line;
    }
}
