using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Pools;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Rpc;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Starters.Lending;

namespace ScenarioGrid.Import.Lenders;

/// <summary>Adds the tables, the instance and the starter campaign of a lender to the result of an import.</summary>
internal sealed class LenderFiles
{
    private const string PositionsFile = "positions.csv";
    private const string AssetsFile = "assets.csv";
    private const string ModesFile = "modes.csv";

    /// <summary>The share of liquidatable debt from which the reader of books may suspect a wrong export.</summary>
    private const double UnderwaterShare = 0.2;

    /// <summary>The largest relative difference between the prices of a venue and of the oracle.</summary>
    private const double MaxVenueDeviation = 0.05;

    private readonly ImportResult _result;
    private readonly IReadOnlyList<Erc20Token> _tokens;
    private readonly PositionBook _book;
    private readonly LenderOptions _options;

    /// <param name="result">The result to add to.</param>
    /// <param name="tokens">The tokens, in the order of the book's assets.</param>
    /// <param name="book">The book, whose price factors are yet to be chosen.</param>
    /// <param name="options">The user's factors and venues.</param>
    /// <exception cref="ImportException">The book has no debt, or an option is invalid.</exception>
    public LenderFiles(ImportResult result, IReadOnlyList<Erc20Token> tokens, PositionBook book, LenderOptions options)
    {
        if (book.Accounts.Count == 0 && options.WritesCampaign)
        {
            throw new ImportException(ImportFailure.InvalidInput,
                $"the market has no debt on {result.Block}, so there is nothing to simulate; choose another block");
        }

        _result = result;
        _tokens = tokens;
        _options = options;
        _book = ApplyOracles(new PriceFactorChoice(tokens, book, options).Apply(result));
        var csv = new BookCsv(_book);
        AssetColumns = result.AddTable(AssetsFile, csv.FormatAssets())
            .Assume("follows", "the price factor", "see 'factors' for the reasons; change it with --follows");
        PositionColumns = result.AddTable(PositionsFile, csv.FormatPositions())
            .Read("account", "the address", "every account with debt")
            .Read("asset", "the symbol", "symbol()");
        if (book.Modes.Count > 0)
        {
            ModeColumns = result.AddTable(ModesFile, csv.FormatModes());
            PositionColumns.Read("mode", $"a name in {ModesFile}", "the account's category and its collateral");
        }

        if (csv.HasOwnTerms)
        {
            PositionColumns.Read("threshold, bonus", "fractions, for an LTV of 0 in a mode", "the account's category");
        }

        var prices = _book.GetPrices();
        var values = _book.Accounts.Select(account => _book.Evaluate(account, prices)).ToArray();
        var debt = values.Sum(value => value.Debt);
        var liquidatable = values.Where(value => value.IsLiquidatable).Sum(value => value.Debt);
        var underwater = liquidatable > UnderwaterShare * debt ? ", acceptUnderwater: true" : "";
        var modes = ModeColumns is null ? "" : $", modes: {ModesFile}";
        Parameters = result.AddInstance("lending", "cdp-lending").Read("positions",
            $"{{file: {PositionsFile}, assets: {AssetsFile}{modes}, units: tokens{underwater}}}", "all borrowers");
        result.SetTokens(tokens);
        var state = liquidatable > 0
            ? $"Accounts that owe {ValueText.Dollars(liquidatable)} have a health factor below 1."
            : "No account has a health factor below 1.";
        result.Summary = $"{values.Length} borrowers owe {ValueText.Dollars(debt)} against "
            + $"{ValueText.Dollars(values.Sum(value => value.Pledged))} of collateral, in {tokens.Count} assets. "
            + state;
        foreach (var token in tokens)
        {
            result.Facts.Read($"{token.Symbol}.address", token.Address.ToString(), $"{token.Decimals} decimals");
        }
    }

    /// <summary>The origins of the columns of the assets, to be completed by the importer.</summary>
    public ValueList AssetColumns { get; }

    /// <summary>The origins of the columns of the positions, to be completed by the importer.</summary>
    public ValueList PositionColumns { get; }

    /// <summary>The origins of the columns of the modes, or null if the book has no modes.</summary>
    public ValueList? ModeColumns { get; }

    /// <summary>The parameters of the lender, to be completed by the importer.</summary>
    public ValueList Parameters { get; }

    /// <summary>The lender's uncovered losses in dollars, to be set by the importer.</summary>
    public double RealisedBadDebt { get; set; }

    /// <summary>The protocol, whose rules decide what bounds a failure loss.</summary>
    public LendingProtocol Protocol { get; init; }

    /// <summary>Imports the venues that the user named, and adds the campaign.</summary>
    /// <exception cref="ImportException">A venue cannot be imported, or no price can move.</exception>
    public async Task AddCampaignAsync(ChainReader chain)
    {
        var venuePrices = new Dictionary<string, double>();
        foreach (var (symbol, pool) in _options.Venues.OrderBy(pair => pair.Key, StringComparer.OrdinalIgnoreCase))
        {
            var index = PriceFactorChoice.FindAsset(_tokens, symbol, "--venue");
            var factor = _book.Assets[index].Factor;
            if (factor == BookAsset.DollarFactor || venuePrices.ContainsKey(factor))
            {
                throw new ImportException(ImportFailure.InvalidInput, $"--venue {symbol}: the asset follows {factor}, "
                    + "which is constant or already has a venue; give it a factor of its own with --follows");
            }

            if (!_book.Accounts.Any(account => account.Holdings.Any(holding => holding.Asset == index)))
            {
                throw new ImportException(ImportFailure.InvalidInput,
                    $"--venue {symbol}: no borrower holds the asset, so the campaign never sells it; leave it out");
            }

            venuePrices[factor] = await AddVenueAsync(chain, pool, index);
        }

        if (!_options.WritesCampaign)
        {
            return;
        }

        var imported = new ImportedLender(ImportFiles.Instances, _result.Kind, _result.Block.ChainId)
        {
            VenuePrices = venuePrices,
            RealisedBadDebt = RealisedBadDebt,
            LookAlikes = [.. _book.Assets.Where(IsLookAlike).Select(asset => asset.Name)],
        };
        var files = new StarterFiles(PositionsFile, AssetsFile, Markets: null) { Imported = imported };
        var problems = new DiagnosticBag();
        var missing = new MissingOptions();
        _result.Campaign = StarterCampaign.Create(_book, files, null, problems, CreateQuestion(), missing)
            ?? throw new ImportException(ImportFailure.InvalidInput, DescribeFailure(problems));
        var unknown = _book.Assets.Where(asset => missing.Oracles.Contains(asset.Factor));
        var labels = unknown.Select(asset => OracleFacts.QuoteLabels(_result, asset.Name)).OfType<string>();
        _result.Advice = missing.Describe(labels);
    }

    private string DescribeFailure(DiagnosticBag problems) =>
        _book.Assets.All(asset => asset.Factor == BookAsset.DollarFactor)
            ? "every asset follows USD, so no price can move; give the collateral a price factor of its own, as in "
                + "--follows USDT=USDT"
            : problems.Sorted()[0].Message;

    private bool IsLookAlike(BookAsset asset, int index) =>
        MajorTokens.IsLookAlike(_result.Block.ChainId, asset.Name, _tokens[index].Address);

    private StarterQuestion CreateQuestion()
    {
        var question = new StarterQuestion(Protocol);
        try
        {
            var accepted = LendingPolicy.ParseAccepted(_options.Accepted, question.ApplyRules(_book));
            return question with { Policy = new LendingPolicy { Accepted = accepted } };
        }
        catch (FormatException exception)
        {
            throw new ImportException(ImportFailure.InvalidInput, $"--accept: {exception.Message}");
        }
    }

    /// <summary>Returns the book with the oracles that the user states, and records them for an update.</summary>
    private PositionBook ApplyOracles(PositionBook book)
    {
        var stated = new Dictionary<string, AssetOracle>(_options.EarlierOracles);
        foreach (var (name, oracle) in _options.Oracles)
        {
            var named = book.Assets.Where(asset => asset.Factor.Equals(name, StringComparison.OrdinalIgnoreCase))
                .ToList();
            named = named.Count > 0 ? named : [book.Assets[PriceFactorChoice.FindAsset(_tokens, name, "--oracle")]];
            named.ForEach(asset => stated[asset.Name] = oracle);
        }

        var assets = book.Assets.ToArray();
        foreach (var (index, asset) in book.Assets.Index())
        {
            if (stated.TryGetValue(asset.Name, out var oracle))
            {
                assets[index] = asset with { Oracle = oracle };
                OracleFacts.AddStated(_result, asset.Name, oracle);
            }
        }

        return book with { Assets = assets };
    }

    /// <summary>Adds a pool as the venue of an asset's factor, and returns the asset's price in that pool.</summary>
    private async Task<double> AddVenueAsync(ChainReader chain, Address address, int index)
    {
        var asset = _book.Assets[index];
        var pool = await PoolReader.ReadAsync(chain, address);
        ImportException Invalid(string text) => new(ImportFailure.InvalidInput, $"--venue {asset.Name}: {text}");
        var token = Array.Find([pool.Token0, pool.Token1], token => token.Address == _tokens[index].Address)
            ?? throw Invalid($"the pool trades {pool.Token0.Symbol} and {pool.Token1.Symbol}, neither of which is the "
                + $"lender's {asset.Name} at {_tokens[index].Address}; choose a pool of that token");
        var other = pool.GetOther(token);
        var quote = _book.Assets.Where((_, position) => _tokens[position].Address == other.Address).FirstOrDefault()
            ?? throw Invalid($"the pool's other token, {other.Symbol}, has no price, as the lender does not list it; "
                + "choose a pool whose other token is a borrowed asset");
        var price = pool.AddTo(_result, ImportedLender.GetVenueName(asset.Factor), token, quote.Price);
        if (Math.Abs(price / asset.Price - 1) > MaxVenueDeviation)
        {
            throw Invalid($"the pool's price is {ValueText.Dollars(price)}, more than 5 % from the oracle's "
                + $"{ValueText.Dollars(asset.Price)}; choose a pool that is actively traded");
        }

        if (quote.Factor != BookAsset.DollarFactor)
        {
            _result.Warn($"The venue of {asset.Name} pays in {quote.Name}, which the campaign values at its present "
                + $"price. This overstates the venue's depth in dollars after a fall of {quote.Name}.");
        }

        return price;
    }
}
