using Parquet.Serialization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Engine.Inputs.Reduction;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Tests.Engine.Inputs.Positions;

public sealed class PositionFilesTests : IDisposable
{
    private const string AssetHeader = "asset,price,threshold,bonus,follows";
    private const string CompleteAssets = """
        asset,price,threshold,bonus,follows,supplied,borrowed,frozen,kink,slope1,slope2
        WETH,2000,0.8,0.05,ETH,100,10,true,,,
        USDC,1,0,0,USD,50000,20000,,90%,4%,3
        """;

    private const string Assets = AssetHeader + "\nWETH,2000,0.8,0.05,ETH\nUSDC,1,0.75,0.04,USD\n";
    private const string Header = "account,asset,supplied,borrowed";
    private const string Positions = Header + "\na,WETH,10,0\na,USDC,0,9000\n";

    private readonly string _folder = Directory.CreateTempSubdirectory("scenariogrid-test-").FullName;
    private DiagnosticBag _problems = new();

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void Rows_in_any_order_are_grouped_by_account_and_ordered_by_asset()
    {
        var book = Read(Header + ",threshold,bonus\nb,USDC,,50,,\na,WETH,2,1,93%,0.01\nb,WETH,1,,,\n")!;

        Assert.Equal(["b", "a"], book.Accounts.Select(account => account.Id));
        Assert.Equal([new Holding(0, 1, 0, null, null), new Holding(1, 0, 50, null, null)], book.Accounts[0].Holdings);
        Assert.Equal([new Holding(0, 2, 1, 0.93, 0.01)], book.Accounts[1].Holdings);
        Assert.Empty(_problems.Warnings);
    }

    [Fact]
    public void The_two_sides_of_a_subgraph_export_form_one_holding()
    {
        var book = Read("account,asset,side,balance,isCollateral\n0xAB,WETH,BORROWER,1,\n0xab,WETH,COLLATERAL,5,true\n"
            + "0xab,USDC,LENDER,7,false\n")!;

        Assert.Equal(
            [new Holding(0, 5, 1, null, null), new Holding(1, 7, 0, 0, null)], Assert.Single(book.Accounts).Holdings);
    }

    [Fact]
    public void Options_name_and_ignore_the_columns_of_an_export_in_base_units()
    {
        var options = new PositionFileOptions
        {
            Columns = new Dictionary<string, string> { ["account"] = "addr", ["borrowed"] = "debt" },
            IgnoreColumns = ["day"],
            Units = AmountUnits.Base,
        };
        var book = Read(
            "day;addr;Symbol;supplied;debt\nx;a;WETH;2000000000000000000;0\nx;a;USDC;0;1500500000\n",
            AssetHeader + ",decimals,ltv,supply_cap\nWETH,2000,0.8,0.05,ETH,18,0.7,99\nUSDC,1,0,0,USD,6,,\n", options)!;

        Assert.Equal(
            [new Holding(0, 2, 0, null, null), new Holding(1, 0, 1500.5, null, null)], book.Accounts[0].Holdings);
        Assert.Equal(
            new BookAsset("WETH", 2000, 0.8, 0.05, "ETH") { LoanToValue = 0.7, SupplyCap = 99 }, book.Assets[0]);
        Assert.Empty(_problems.Warnings);
    }

    [Fact]
    public async Task A_Parquet_file_gives_the_same_book_as_its_text()
    {
        var expected = Read(Positions)!;
        var path = Path.Combine(_folder, "p.parquet");
        Row[] rows = [new() { Asset = "WETH", Supplied = 10 }, new() { Asset = "USDC", Borrowed = 9000 }];
        await ParquetSerializer.SerializeAsync(rows, path);

        var book = PositionFiles.Read(path, Path.Combine(_folder, "a.csv"), new(), _problems);

        Assert.Equal("", _problems.ToString());
        Assert.Equal("0x0aff", book!.Accounts[0].Id);
        Assert.Equal(expected.Accounts[0].Holdings, book.Accounts[0].Holdings);
    }

    [Theory]
    [InlineData(Positions + "b,wEth,1,0\nc,wEth,1,0", "UNKNOWN_ASSET", 4)]
    [InlineData(Positions + "b,WETH,-1,0", "NEGATIVE_VALUE", 4)]
    [InlineData(Positions + "b,WETH,NaN,0", "NOT_A_NUMBER", 4)]
    [InlineData(Positions + "b,WETH,1e999,0", "NOT_A_NUMBER", 4)]
    [InlineData(Positions + "b,WETH,\"1,500\",0", "NOT_A_NUMBER", 4)]
    [InlineData(Positions + "b,WETH,1,500,0", "CELL_COUNT", 4)]
    [InlineData(Positions + ",WETH,1,0", "MISSING_VALUE", 4)]
    [InlineData(Positions + "b\u001b,WETH,1,0", "INVALID_NAME", 4)]
    [InlineData(Positions + "\na,WETH,10,0", "DUPLICATE_ROW", 5)]
    [InlineData(Positions + "b,WETH,1e308,0", "BASE_UNITS", 4)]
    [InlineData(Header + "\na,WETH,10e18,0\na,USDC,0,9000e6", "BASE_UNITS", 2)]
    [InlineData(Header + "\na,WETH,10,0\na,USDC,0,9000e6", "BASE_UNITS", 3)]
    [InlineData(Positions + "b,USDC,0,5000", "UNDERWATER_BOOK", 4)]
    [InlineData(Header + "\na,WETH,10,0", "NO_DEBT", 1)]
    [InlineData(Header + ",threshold\na,WETH,10,1,93", "OUT_OF_RANGE", 2)]
    [InlineData(Header + ",treshold\na,WETH,10,1,0.9", "UNKNOWN_COLUMN", 1)]
    [InlineData(Header + ",supplied\na,WETH,10,1,1", "DUPLICATE_COLUMN", 1)]
    [InlineData(Header + ",side\na,WETH,10,1,debt", "AMBIGUOUS_LAYOUT", 1)]
    [InlineData("account,asset,supplied\na,WETH,10", "MISSING_COLUMN", 1)]
    [InlineData("account,asset,side,amount\na,WETH,long,10", "UNKNOWN_SIDE", 2)]
    [InlineData("account,asset,side,amount\na,WETH,debt,1\na,WETH,supply,9\na,WETH,debt,1", "DUPLICATE_ROW", 4)]
    [InlineData(Header, "EMPTY_FILE", 1)]
    [InlineData("\n", "EMPTY_FILE", 1)]
    [InlineData("", "UNREADABLE_FILE", 1)]
    public void Invalid_positions_give_one_error_with_their_line(string positions, string code, int line)
    {
        Assert.Null(Read(positions));
        var error = Assert.Single(_problems.Sorted());
        Assert.Equal(("p.csv", line, code), (error.File, error.Line, error.Code));
    }

    [Theory]
    [InlineData("DAI,,0.8,0.05,USD", "MISSING_PRICE")]
    [InlineData("DAI,0,0.8,0.05,USD", "OUT_OF_RANGE")]
    [InlineData("DAI,100000000,0.8,0.05,USD", "OUT_OF_RANGE")]
    [InlineData("DAI,1,80,0.05,USD", "OUT_OF_RANGE")]
    [InlineData("DAI,1,8000,0.05,USD", "OUT_OF_RANGE")]
    [InlineData("DAI,1,0.8,1.05,USD", "OUT_OF_RANGE")]
    [InlineData("DAI,1,0.8,0.05,", "MISSING_VALUE")]
    [InlineData("DAI,1,0.8,0.05,usd", "INVALID_NAME")]
    [InlineData("DAI,1,0.8,0.05", "CELL_COUNT")]
    public void An_invalid_asset_gives_one_error_and_none_for_its_positions(string row, string code)
    {
        Assert.Null(Read(Positions + "a,DAI,0,1", Assets + row));
        var error = Assert.Single(_problems.Sorted());
        Assert.Equal(("a.csv", 4, code), (error.File, error.Line, error.Code));
    }

    [Theory]
    [InlineData(Positions + "b,WETH,0,0", "EMPTY_POSITION")]
    [InlineData(Positions + "b,USDC,0,500", "UNDERWATER_BOOK")]
    [InlineData(Positions + "b,WETH,3,0\nb,USDC,0,5000", "UNDERWATER_BOOK")]
    [InlineData(Header + ",note\na,WETH,10,1,x", "UNKNOWN_COLUMN")]
    [InlineData(Header + ",threshold\na,WETH,10,0,\na,USDC,0,9000,0.9", "UNUSED_VALUE")]
    public void Input_without_effect_gives_a_warning(string positions, string code)
    {
        Assert.NotNull(Read(positions));
        Assert.Equal(code, Assert.Single(_problems.Warnings).Code);
    }

    [Fact]
    public void Options_accept_a_book_that_is_under_water_or_very_large()
    {
        Assert.NotNull(Read(Positions + "b,USDC,0,5000", options: new() { AcceptUnderwater = true }));
        Assert.Equal("UNDERWATER_BOOK", Assert.Single(_problems.Warnings).Code);
        Assert.NotNull(Read(Positions + "b,USDC,3e10,0", options: new() { Units = AmountUnits.Tokens }));
    }

    [Fact]
    public void The_errors_of_both_files_are_reported_together_up_to_a_limit()
    {
        Read(Positions + string.Concat(Enumerable.Repeat("b,WETH,-1,0\n", 5000)), Assets + "WETH,1,0,0,ETH");

        Assert.Equal(ColumnFile.MaxErrors + 2, _problems.Count);
        Assert.Equal(["DUPLICATE_ROW", "NEGATIVE_VALUE", "MORE"], _problems.Sorted().Select(e => e.Code).Distinct());
    }

    [Fact]
    public void A_complete_book_keeps_its_totals_rates_and_modes_in_a_table()
    {
        var book = Read(Header + ",mode\na,WETH,10,0,\na,USDC,0,17000,high", CompleteAssets, WriteModes("WETH,USDC"))!;
        var stored = BookTable.Decode(BookTable.Encode(ReducedBook.Create(book, rows: 8))).Book;

        Assert.Equal(book.Assets, stored.Assets);
        Assert.Equal((true, 90), (stored.Assets[0].IsFrozen, stored.Assets[0].Cash));
        Assert.Equal(new RateCurve(0, 0.9, 0.04, 3), stored.Assets[1].Rates);
        Assert.Equal(("high", 0.93), (stored.Accounts[0].Mode, stored.Accounts[0].Holdings[0].Threshold));
        Assert.Equal(1e6 - 17_000, BookReserves.GetDebtRoom(BookReserves.Get(stored).Modes[0]));
    }

    [Theory]
    [InlineData("a,WETH,10,1,hihg", "WETH,USDC", "UNKNOWN_MODE")]
    [InlineData("a,WETH,10,1,high", "WETH,USDC DAI", "UNKNOWN_ASSET")]
    [InlineData("a,WETH,101,9,high", "WETH,USDC", "OUT_OF_RANGE")]
    [InlineData("a,WETH,100,11,", "WETH,USDC", "OUT_OF_RANGE")]
    public void Modes_and_totals_that_contradict_the_accounts_give_one_error(string row, string assets, string code)
    {
        Assert.Null(Read($"{Header},mode\n{row}", CompleteAssets, WriteModes(assets)));
        Assert.Equal(code, Assert.Single(_problems.Sorted()).Code);
    }

    [Theory]
    [InlineData("account;asset;supplied;borrowed\na;WETH;50;\na;USDC;;60.000", "NOT_A_NUMBER")]
    [InlineData("account\tasset\tsupplied\tborrowed\na\tWETH\t1.250\t\na\tUSDC\t\t600", "NOT_A_NUMBER")]
    [InlineData("account;asset;supplied;borrowed;x\na;WETH;1.250;;0,5\na;USDC;;600.5;", "NOT_A_NUMBER")]
    [InlineData("account;asset;supplied;borrowed\na;WETH;1.250;\na;USDC;;600.5", null)]
    [InlineData(Header + "\na,WETH,1.250,\na,USDC,,600", null)]
    [InlineData(Header + "\na,WETH,50,\na,USDC,,60.000", "BASE_UNITS")]
    [InlineData(Header + "\na,WETH,50,\na,USDC,,60.000\nb,WETH,1,\nb,USDC,,950", "NOT_A_NUMBER")]
    [InlineData(Header + "\na,WETH,1.125,\na,USDC,,60.000\nb,WETH,1,\nb,USDC,,950.000", null)]
    [InlineData(Positions + "whale,WETH,50000,\nwhale,USDC,,60", null)]
    [InlineData("{\"data\": {\"items\": [{\"user\": \"0xab\", \"borrowAssets\": 6}]}}", "MISSING_COLUMN")]
    [InlineData("[\n  {\"account\": \"a\", \"asset\": \"WETH\"}\n]", "MISSING_COLUMN")]
    public void A_book_is_read_only_if_its_format_and_magnitudes_are_clear(string positions, string? code)
    {
        Read(positions);

        Assert.Equal(code, _problems.Sorted().SingleOrDefault()?.Code);
    }

    [Fact]
    public void Misscaled_loans_in_one_asset_are_found_among_correct_loans()
    {
        var misscaled = Enumerable.Range(0, 5).Select(account => $"{account},WETH,50,\n{account},USDC,,60\n");

        Assert.Null(Read($"{Header}\na,WETH,1000,500\n{string.Concat(misscaled)}"));
        Assert.Equal("BASE_UNITS", Assert.Single(_problems.Sorted()).Code);
    }

    [Fact]
    public void A_very_healthy_book_is_accepted_if_the_user_or_an_import_vouches_for_it()
    {
        const string Healthy = Header + "\na,WETH,50,\na,USDC,,6";
        Assert.NotNull(Read(Healthy, options: new() { Units = AmountUnits.Tokens }));

        var hash = new Table(File.ReadAllBytes(Path.Combine(_folder, "p.csv"))).Hash;
        File.WriteAllText(Path.Combine(_folder, "provenance.json"), $"{{\"sha256\": {{\"p.csv\": \"{hash}\"}}}}");

        Assert.NotNull(Read(Healthy));
        Assert.Empty(_problems.Warnings);
        Assert.Null(Read(Healthy + "0"));
    }

    private PositionFileOptions WriteModes(string assets)
    {
        var path = Path.Combine(_folder, "m.csv");
        File.WriteAllText(
            path, $"mode,collateral,borrowable,ltv,threshold,bonus,debtCap\nhigh,{assets},0.9,0.93,0,1e6");
        return new PositionFileOptions { ModesPath = path };
    }

    private PositionBook? Read(string positions, string assets = Assets, PositionFileOptions? options = null)
    {
        var positionsPath = Path.Combine(_folder, "p.csv");
        var assetsPath = Path.Combine(_folder, "a.csv");
        File.WriteAllText(positionsPath, positions);
        File.WriteAllText(assetsPath, assets);
        _problems = new DiagnosticBag();
        return PositionFiles.Read(positionsPath, assetsPath, options ?? new(), _problems, "p.csv", "a.csv");
    }

    private sealed class Row
    {
        public byte[] Account { get; init; } = [0x0a, 0xff];

        public string Asset { get; init; } = "";

        public double? Supplied { get; init; }

        public decimal Borrowed { get; init; }
    }
}
