using System.Text;
using Parquet;
using Parquet.Schema;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests.Engine.Inputs.MarketData;

public sealed class PriceFileTests : IDisposable
{
    /// <summary>2023-01-11 00:00 UTC.</summary>
    private const double Start = 1_673_395_200;

    private const double Day = 86_400;

    private static readonly PriceBar[] Bars =
    [
        new(0, Start, 1000.5, 1100.25, 990.75, 1050.5),
        new(0, Start + Day, 1050.5, 1060.25, 950.75, 1000.5),
        new(0, Start + 2 * Day, 1000.5, 1010.25, 980.75, 1005.5),
    ];

    private static readonly DateTime[] Days = [.. Bars.Select(bar => DateTime.UnixEpoch.AddSeconds(bar.Time))];

    private readonly string _folder = Directory.CreateTempSubdirectory("prices").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    /// <summary>In a row, 0 is the date, 1 the Unix seconds, and 2 to 5 are open, high, low and close.</summary>
    [Theory]
    [InlineData("Binance", "", "{1}000,{2},{3},{4},{5},7.5,{1}999,100,8,1,1,0")]
    [InlineData("Binance in microseconds", "", "{1}000000,{2},{3},{4},{5},7.5,{1}999999,100,8,1,1,0")]
    [InlineData("Binance futures", "open_time,open,high,low,close,volume,close_time", "{1}000,{2},{3},{4},{5},1,9")]
    [InlineData("Kraken", "", "{1},{2},{3},{4},{5},12.5,40")]
    [InlineData("Coinbase", "", "{1},{4},{3},{2},{5},12.5")]
    [InlineData("Coinbase with a header", "start,low,high,open,close,volume", "{1},{4},{3},{2},{5},12.5")]
    [InlineData("Bitfinex", "", "{1}000,{2},{5},{3},{4},12.5")]
    [InlineData("Bybit", "startTime,openPrice,highPrice,lowPrice,closePrice,volume", "{1}000,{2},{3},{4},{5},1")]
    [InlineData("Bybit for MetaTrader", "", "{0:yyyy.MM.dd HH:mm},{2},{3},{4},{5},1")]
    [InlineData("MetaTrader", "", "{0:yyyy.MM.dd},{0:HH:mm},{2},{3},{4},{5},1")]
    [InlineData("Bitstamp", "Timestamp,Open,High,Low,Close,Volume", "{1}.0,{2},{3},{4},{5},1")]
    [InlineData("OKX", "ts,o,h,l,c,vol,confirm", "{1}000,{2},{3},{4},{5},1,1")]
    [InlineData("OKX download", "instrument_name,open,high,low,close,open_time", "ETH-USDT,{2},{3},{4},{5},{1}000")]
    [InlineData("CoinMarketCap", "\ufefftimeOpen;timeClose;name;open;high;low;close;timestamp",
        "\"{0:s}.000Z\";\"{0:yyyy-MM-dd}T23:59:59.999Z\";\"2781\";{2};{3};{4};{5};\"{0:yyyy-MM-dd}T23:59:59.999Z\"")]
    [InlineData("CryptoDataDownload", "https://www.CryptoDataDownload.com,,,\nDate,Symbol,Open,High,Low,Close",
        "{0:yyyy-MM-dd hh-tt},ETHUSD,{2},{3},{4},{5}")]
    [InlineData("Investing.com", "\ufeff\"Date\",\"Price\",\"Open\",\"High\",\"Low\",\"Vol.\",\"Change %\"",
        "\"{0:MM/dd/yyyy}\",\"{5:N2}\",\"{2:N2}\",\"{3:N2}\",\"{4:N2}\",\"1.2K\",\"0.5%\"")]
    [InlineData("Month names", "Date,Open,High,Low,Close/Last", "\"{0:MMM dd, yyyy}\",${2},${3},${4},${5}")]
    [InlineData("TradingView", "time,open,high,low,close,MA,MA", "{0:yyyy-MM-dd}T02:00:00+02:00,{2},{3},{4},{5},NaN,")]
    [InlineData("Dune", "close,low,high,open,day", "{5},{4},{3},{2},{0:yyyy-MM-dd HH:mm:ss.fff} UTC")]
    [InlineData("pandas", ",date,open,high,low,close", "7,{0:yyyy-MM-dd HH:mm:ss}.000000000+00:00,{2},{3},{4},{5}")]
    [InlineData("PostgreSQL", "time\topen\thigh\tlow\tclose", "{0:yyyy-MM-dd HH:mm:ss}+00\t{2}\t{3}\t{4}\t{5}")]
    [InlineData("Nanoseconds", "unix,open,high,low,close", " \"{1}000000000\" ,{2},{3},{4},{5}\n  ")]
    [InlineData("Two time columns", "Date,Time,Open,High,Low,Close", "{0:dd.MM.yyyy},{0:HH:mm:ss},{2},{3},{4},{5}")]
    [InlineData("Currency in brackets", "date,Open (USD),High (USD),Low (USD),price", "{0:s},{2},{3},{4},{5}")]
    [InlineData("Currency suffix", "date,open_eur,high_eur,low_eur,price_usd,close_eur", "{0:s},{2},{3},{4},1,{5}")]
    [InlineData("Token suffix", "date,openPriceUSDT,highPriceUSDT,lowPriceUSDT,priceUSDT", "{0:s},{2},{3},{4},{5}")]
    [InlineData("Digits only", "date,open,high,low,close", "{0:yyyyMMddHHmm},{2},{3},{4},{5}")]
    public void A_vendor_layout_gives_the_same_bars_in_either_order(string vendor, string header, string row)
    {
        var lines = Bars.Zip(Days, (b, day) => string.Format(null, row, day, b.Time, b.Open, b.High, b.Low, b.Close));
        foreach (var ordered in new[] { lines, lines.Reverse() })
        {
            var bars = Read($"{header}\r\n{string.Join("\r\n", ordered)}");
            Assert.True(bars.HasRange && bars.Warnings.Count == 0, vendor);
            Assert.Equal(Bars, bars.Rows.Select(bar => bar with { Row = 0 }));
        }
    }

    [Theory]
    [InlineData("coingecko.csv", "")]
    [InlineData("cryptodatadownload.csv", "")]
    [InlineData("yfinance.csv", "")]
    [InlineData("yahoo-null-rows.csv", "")]
    [InlineData("day-first.csv", "")]
    [InlineData("yyyymmdd.csv", "")]
    [InlineData("unnamed-index.csv", "close=WETH")]
    public void A_downloaded_file_has_the_same_120_daily_closes(string name, string options)
    {
        var folder = Path.Combine(Corpus.Root, "tests", "cases", "prices");
        var expected = File.ReadLines(Path.Combine(folder, "yyyymmdd.csv")).Skip(1)
            .Select(line => double.Parse(line[9..], null)).ToArray();

        var bars = PriceFile.Read(Path.Combine(folder, name), Options(options));

        Assert.Equal((Day, 120), (bars.Step, bars.Rows.Count + bars.MissingBarCount));
        Assert.Equal(name == "yahoo-null-rows.csv", bars.MissingBarCount > 0);
        Assert.Equal(name == "coingecko.csv", bars.Warnings.Count > 0);
        Assert.All(bars.Rows, bar => Assert.Equal(expected[(int)((bar.Time - 1_672_531_200) / Day)], bar.Close));
        Assert.All(bars.Rows, bar => Assert.Equal(0, bar.Time % Day));
    }

    [Theory]
    [InlineData("date,close\n01/02/2023,1\n02/02/2023,2\n03/02/2023,3", "dateFormat", "dd/MM/yyyy")]
    [InlineData("date,close\n2023010100,1\n2023010101,2\n2023010102,3", "dateFormat", "yyyyMMddHH")]
    [InlineData("time,close\n0,1\n60,2\n120,3", "dateFormat", "unix-s")]
    [InlineData("date;close\n20230101;1,000\n20230102;2,000\n20230103;3,000", "decimal", "comma")]
    [InlineData("date;close\n20230101;1.000\n20230102;2.000\n20230103;3.000", "decimal", "point")]
    [InlineData("20230101,9,1\n20230102,9,2\n20230103,9,3", "close", "3")]
    [InlineData("20230101,5,1,9,4\n20230102,5,2,9,4\n20230103,5,3,9,4", "close", "3")]
    [InlineData("date,close,Close\n20230101,9,1\n20230102,9,2\n20230103,9,3", "close", "Close")]
    [InlineData("date,low,close\n20230101,1,1\n20230102,1,2\n20230103,1,3", "close", "close")]
    [InlineData("n,when,close\n1,20230101,1\n2,20230102,2\n3,20230103,3", "time", "when")]
    [InlineData("day,symbol,price\n20230101,A,9\n20230102,B,1\n20230103,B,2\n20230104,B,3", "symbol", "B")]
    [InlineData("Price,Close,Close\nTicker,A,B\nDate,,\n20230101,9,1\n20230102,9,2\n20230103,9,3", "symbol", "B")]
    public void An_ambiguous_file_is_rejected_until_the_named_option_is_set(string text, string option, string value)
    {
        Assert.Matches($"options? [^;]*{option}", Assert.Throws<PriceFileException>(() => Read(text)).Message);
        Assert.Equal([1, 2, 3], Read(text, $"{option}={value}").Rows.Select(bar => bar.Close));
    }

    [Fact]
    public void Decimal_commas_are_read_from_UTF_16()
    {
        var file = Path.Combine(_folder, "p.csv");
        File.WriteAllText(
            file, "Datum;Close\n13.01.2023;1.505\n14.01.2023;1.505,5\n15.01.2023;999,25", Encoding.Unicode);
        Assert.Equal([1505, 1505.5, 999.25], PriceFile.Read(file, new()).Rows.Select(bar => bar.Close));
    }

    [Fact]
    public void Concatenated_files_may_repeat_the_header_and_change_the_time_unit() => Assert.Equal(60, Read(
        "time,close\n1700000040000,1\n1700000100000,2\ntime,close\n1700000160000000,3").Step);

    [Fact]
    public void The_repeated_hour_of_a_time_zone_is_resolved_by_the_order_of_rows()
    {
        int[] hours = [0, 1, 2, 2, 3, 4];
        var lines = hours.Select((hour, i) => $"2023-10-29 {hour}:00,{i + 1}").ToArray();
        foreach (var ordered in new[] { lines, Enumerable.Reverse(lines) })
        {
            var bars = Read(string.Join('\n', ordered), "timeZone=Europe/Berlin");
            Assert.Equal("2023-10-28 22:00:00", PriceBars.FormatTime(bars.Rows[0].Time));
            Assert.Equal([1, 2, 3, 4, 5, 6], bars.Rows.Select(bar => bar.Close));
            Assert.Equal(0, bars.MissingBarCount);
        }
    }

    [Theory]
    [InlineData("timeZone=-05:30", "2023-01-01 05:30:00")]
    [InlineData("stamp=end", "2022-12-31 00:00:00")]
    [InlineData("from=2023-01-02", "2023-01-02 00:00:00")]
    public void An_option_moves_the_first_bar(string option, string expected) => Assert.Equal(
        expected, PriceBars.FormatTime(Read("20230101,1\n20230102,2\n20230103,3\n20230104,4", option).Rows[0].Time));

    [Theory]
    [InlineData("from=01/02/2023")]
    [InlineData("timeZone=Mars")]
    [InlineData("timeZone=+25:00")]
    [InlineData("timeZone=../../../etc/localtime")]
    [InlineData("stamp=middle")]
    public void An_invalid_or_ambiguous_option_is_rejected(string option) =>
        Assert.Throws<PriceFileException>(() => Options(option));

    [Theory]
    [InlineData("yyyy'")]
    [InlineData("yyyy%")]
    [InlineData("MM/dd")]
    public void A_malformed_date_format_is_an_error_of_the_file(string format) =>
        Assert.Throws<PriceFileException>(() => Read("01/13,1\n01/14,2\n01/15,3", $"dateFormat={format}"));

    [Fact]
    public void Times_that_are_all_a_little_late_are_moved_to_the_hour()
    {
        var lines = Enumerable.Range(0, 48).Select(hour => $"{Start + 3600 * hour + hour * hour * 37 % 290},1");
        var bars = Read(string.Join('\n', lines));
        Assert.Equal((3600, Start, 0), (bars.Step, bars.Rows[0].Time, bars.MissingBarCount));
        Assert.Single(bars.Warnings);
    }

    [Fact]
    public void Highs_and_lows_are_relative_to_the_previous_close()
    {
        var series = Read("0,100,110,90,105\n3600,105,106,95,100\n7200,100,101,99,100", "dateFormat=unix-s")
            .ToSeries(fillGaps: false).Series;
        Assert.Equal((3600, 3, true), (series.BarSeconds, series.Count, series.HasRange));
        Assert.Equal(Math.Log(1.05), series[0].Return, 1e-15);
        Assert.Equal(Math.Log(0.9), series[0].Low, 1e-15);
        Assert.Equal(Math.Log(106.0 / 105), series[1].High, 1e-15);
    }

    [Fact]
    public void A_period_is_cut_and_gaps_are_held_on_request()
    {
        var series = Read("0,100\n60,110\n240,121\n300,121\n360,0", "dateFormat=unix-s", "to=1970-01-01 00:06")
            .ToSeries(fillGaps: true).Series;
        Assert.Equal([1.1, 1, 1, 1.1, 1],
            Enumerable.Range(0, series.Count).Select(bar => Math.Round(Math.Exp(series[bar].Return), 12)));
    }

    [Theory]
    [InlineData("time,close\n0,1\n60,-1\n120,1\n", "line 3: prices must be finite and above 0")]
    [InlineData("time,close\n0,1\n60,Infinity\n120,1\n", "line 3: prices must be finite and above 0")]
    [InlineData("time,close\n0,1\n60,1\n60,2\n", "line 4: the bar of 1970-01-01 00:01:00 is also in line 3")]
    [InlineData("time,close\n0,1\n60,1\n240,1\n", "line 4: 2 bars are missing between 1970-01-01 00:01:00 and")]
    [InlineData("time,close\n0,1\n60,1\n120,NaN\n180,1\n", "line 5: 1 bars are missing")]
    [InlineData("time,close\n0,1\n60,1\n120,1\n210,1\n", "line 5: 1970-01-01 00:03:30 is 30 s away")]
    [InlineData("time,close\n0,1\n60,x\n120,1\n", "line 3: the price in column 2 is not a number")]
    [InlineData("time,close\n0,1.5\n60,\"0,5\"\n120,1\n", "line 3: the price in column 2 is not a number")]
    [InlineData("time,close\n0,1\n\"60,1\n120,1\n", "line 3 has a quotation mark that is not closed")]
    [InlineData("time,close\n0,1\n60\n120,1\n", "line 3: 1 cells, but the first row has 2")]
    [InlineData("time,close\n0,1\nnan,1\n120,1\n", "line 3: the time does not match")]
    [InlineData("time,close\n0,1\n60,1\n1e30,1\n", "line 4: the time does not match")]
    [InlineData("time,close\n0,1\n0.5,1\n1,1\n", "bars of 0.5 s; they must be between 1 s and one year long")]
    [InlineData("", "it is empty or not a regular file")]
    [InlineData("time,bid\n0,1\n60,1\n120,1\n", "with the option close (columns: time, bid)")]
    [InlineData("time,close\n0,1\n60,1\n", "2 rows; a series needs at least 3")]
    [InlineData("time,open,high,low,close\n0,1,1,1,1\n60,1,2,1.5,1\n120,1,1,1,1\n", "line 3: the open and the close")]
    public void An_error_names_its_line(string text, string message)
    {
        var error = Assert.Throws<PriceFileException>(() => Read(text, "dateFormat=unix-s").ToSeries(fillGaps: false));
        Assert.Contains(message, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Oversized_input_is_rejected_before_it_takes_memory()
    {
        var file = Path.Combine(_folder, "long.csv");
        Assert.EndsWith("there is no such file", GetError(file), StringComparison.Ordinal);
        using (var stream = File.Create(file))
        {
            stream.SetLength(PriceFile.MaxBytes + 1);
        }

        Assert.Contains("the limit is", GetError(file), StringComparison.Ordinal);
        File.WriteAllText(file, new string('0', 1_000_000));
        Assert.Contains("line 1 has more than", GetError(file), StringComparison.Ordinal);

        var sparse = Read("0,1\n1,1\n31536000,1", "dateFormat=unix-s");
        Assert.Throws<PriceFileException>(() => sparse.ToSeries(fillGaps: true));
    }

    [Theory]
    [InlineData("2e13 2.1e13 2000 2010", true)]
    [InlineData("2000 2010 2e13 2020", true)]
    [InlineData("998 999 1.001 1.002", true)]
    [InlineData("20 21 2100 2150", true)]
    [InlineData("64 30 17 1.08 0.0003 0.0001 0.0004", false)]
    [InlineData("100 100 1 1", false)]
    [InlineData("2000 2010 20 21 20 19 20 21", true)]
    [InlineData("2000 2010 20 21 9 15 4 5", false)]
    [InlineData("2,2,2,2 2,2e10,2,2 2,2,2,2", true)]
    [InlineData("320,320,320,320 320,320,0.1,300 300,300,300,300", false)]
    [InlineData("9,9,9,9 9,9,0.001,0.001 0.001,0.001,0.001,0.001", false)]
    public void A_change_of_scale_is_rejected_but_a_crash_is_read(string bars, bool isRejected)
    {
        var header = bars.Contains(',', StringComparison.Ordinal) ? "date,open,high,low,close" : "date,close";
        var rows = bars.Split(' ').Select((bar, day) => $"\n2023-01-0{day + 1},{bar}");

        Assert.Equal(isRejected, Record.Exception(() => Read(header + string.Concat(rows))) is PriceFileException);
    }

    [Fact]
    public async Task Parquet_is_read_like_text()
    {
        Array[] timeColumns =
        [
            Days,
            Bars.Select(bar => (long)bar.Time * 1_000_000_000).ToArray(),
            new long[] { 20230111, 20230112, 20230113 },
            new[] { "2023-01-11", "2023-01-12", "2023-01-13" },
        ];
        foreach (var times in timeColumns)
        {
            var bars = PriceFile.Read(await WriteParquetAsync(times, new double?[] { 1.125, 2, 4 }), new());
            Assert.Equal(Bars.Select(bar => bar.Time), bars.Rows.Select(bar => bar.Time));
            Assert.Equal([1.125, 2, 4], bars.Rows.Select(bar => bar.Close));
        }
    }

    [Fact]
    public async Task An_invalid_Parquet_file_is_rejected_in_one_line()
    {
        var file = await WriteParquetAsync(Days, Days);
        Assert.EndsWith("row 1: the price in column 2 is not a number", GetError(file), StringComparison.Ordinal);

        var bytes = await File.ReadAllBytesAsync(file);
        byte[][] invalid = [[.. bytes[..40], .. bytes[^60..]], [.. "PAR1"u8], [.. "this is not Parquet at all"u8]];
        foreach (var content in invalid)
        {
            await File.WriteAllBytesAsync(file, content);
            Assert.Matches("^[^\n]*p.parquet: cannot be read[^\n]*$", GetError(file));
        }
    }

    [Theory]
    [InlineData("price,Low (USD)", true)]
    [InlineData("price,open", true)]
    [InlineData("price,ETH.Low", true)]
    [InlineData("price,24hHigh", true)]
    [InlineData("price,min_price", true)]
    [InlineData("price,open_usd,high_usd,low_usd,open_eur,high_eur,low_eur", true)]
    [InlineData("settle,open,high,low", true)]
    [InlineData("price,open_interest,net_flow,max_supply,timeHigh", false)]
    public void A_column_that_looks_like_an_open_high_or_low_is_not_dropped_silently(string columns, bool isRejected)
    {
        var cells = string.Concat(columns.Split(',').Select(_ => ",1"));
        var text = $"date,{columns}\n2023-01-01{cells}\n2023-01-02{cells}\n2023-01-03{cells}\n";

        var error = Record.Exception(() => Read(text));

        Assert.Equal(isRejected, error is not null);
        Assert.Equal(isRejected, error?.Message.Contains("name all four", StringComparison.Ordinal) == true);
        Assert.False(Read(text, "close=2").HasRange);
    }

    private static string GetError(string file) =>
        Assert.Throws<PriceFileException>(() => PriceFile.Read(file, new())).Message;

    private static PriceFileOptions Options(params string[] settings) => settings
        .Where(setting => setting.Length > 0).Select(setting => setting.Split('='))
        .Aggregate(new PriceFileOptions(), (options, pair) =>
            options.With(PriceFileOptions.All.Single(option => option.Key == pair[0]), pair[1]));

    private static Task WriteColumnAsync(ParquetRowGroupWriter group, DataField field, Array values) => values switch
    {
        DateTime[] dates => group.WriteAsync<DateTime>(field, dates.AsMemory()),
        double?[] numbers => group.WriteAsync<double>(field, numbers.AsMemory()),
        long[] numbers => group.WriteAsync<long>(field, numbers.AsMemory()),
        _ => group.WriteAsync(field, (string[])values),
    };

    private async Task<string> WriteParquetAsync(Array times, Array closes)
    {
        var file = Path.Combine(_folder, "p.parquet");
        var schema = new ParquetSchema(
            new DataField("timestamp", times.GetType().GetElementType()!),
            new DataField("close", closes.GetType().GetElementType()!));
        await using var stream = File.Create(file);
        await using var writer = await ParquetWriter.CreateAsync(schema, stream);
        using var group = writer.CreateRowGroup();
        await WriteColumnAsync(group, schema.DataFields[0], times);
        await WriteColumnAsync(group, schema.DataFields[1], closes);
        return file;
    }

    private PriceBars Read(string text, params string[] options)
    {
        var file = Path.Combine(_folder, "p.csv");
        File.WriteAllText(file, text);
        return PriceFile.Read(file, Options(options));
    }
}
