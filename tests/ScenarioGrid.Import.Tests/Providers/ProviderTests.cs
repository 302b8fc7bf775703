using System.Net;
using System.Text.Json.Nodes;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Lenders;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Rpc;
using ScenarioGrid.Import.Tests.Lenders;
using ScenarioGrid.Import.Tests.Nodes;

namespace ScenarioGrid.Import.Tests.Providers;

/// <summary>Imports from providers that limit, fail or lie.</summary>
[Trait("Run", "Nightly")]
public sealed class ProviderTests : IDisposable
{
    private readonly FakeAave _aave = new();
    private readonly TempFolder _cache = new();

    public void Dispose() => _cache.Dispose();

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(100, 7, int.MaxValue)]
    [InlineData(5, 2, int.MaxValue)]
    [InlineData(1, 3, 5000)]
    public async Task Limits_and_rejections_do_not_change_the_files(int logRange, int rejectEvery, int requestLength)
    {
        var expected = ImportFiles.Format(await _aave.ImportAsync());
        var proxy = new LimitingProxy(_aave.Node)
        {
            MaxLogRange = logRange, RejectEvery = rejectEvery, MaxRequestLength = requestLength,
        };

        var result = await _aave.ImportAsync(chain: FakeNode.CreateOptions(proxy));

        Assert.Equal(expected, ImportFiles.Format(result));
    }

    [Fact]
    public async Task A_node_without_Multicall_or_old_state_gives_the_same_files()
    {
        var expected = ImportFiles.Format(await _aave.ImportAsync());
        _aave.Node.HasMulticall = false;
        _aave.Node.OldestState = _aave.Node.LatestBlock - 128;

        Assert.Equal(expected, ImportFiles.Format(await _aave.ImportAsync()));
    }

    [Theory]
    [InlineData(500, null, ImportFailure.MissingState)]
    [InlineData(1001, null, ImportFailure.MissingState)]
    [InlineData(1000, 1, ImportFailure.InvalidInput)]
    public async Task A_pruned_block_a_future_block_and_another_chain_are_errors(
        int block, int? chainId, ImportFailure expected)
    {
        _aave.Node.OldestState = 900;
        var options = FakeNode.CreateOptions(_aave.Node) with { Block = block, ChainId = chainId };

        Assert.Equal(expected, (await FailAsync(options)).Failure);
    }

    [Fact]
    public async Task A_reorganisation_during_the_import_is_an_error()
    {
        var proxy = CreateProxy(method => _aave.Node.Fork += method == "eth_call" ? 1 : 0);

        Assert.Equal(ImportFailure.InvalidData, (await FailAsync(FakeNode.CreateOptions(proxy))).Failure);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task An_import_that_is_interrupted_after_any_request_resumes_without_repeating_work()
    {
        var expected = ImportFiles.Format(await _aave.ImportAsync());
        var options = new LenderOptions { MaxLogRange = 100 };
        _aave.Node.Requests.Clear();
        var requestCount = (await _aave.ImportAsync(options)).RequestCount;
        var calls = CountRequests("eth_call");
        var logRequests = CountRequests("eth_getLogs");

        for (var last = 1; last < requestCount - 1; last++)
        {
            using var cache = new TempFolder();
            using var stop = new CancellationTokenSource();
            _aave.Node.Requests.Clear();
            var limit = last;
            var proxy = CreateProxy(_ => CancelIf(stop, _aave.Node.Requests.Count >= limit));
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => new AaveImporter(FakeAave.Pool, options)
                .RunAsync(FakeNode.CreateOptions(proxy) with { CacheFolder = cache.Path }, stop.Token));

            var resumed = await _aave.ImportAsync(options, Cached(_aave.Node) with { CacheFolder = cache.Path });

            // The latest 128 blocks are always scanned again, which takes two requests.
            Assert.Equal(expected, ImportFiles.Format(resumed));
            Assert.Equal(calls, CountRequests("eth_call"));
            Assert.InRange(CountRequests("eth_getLogs"), logRequests, logRequests + 2);
        }
    }

    [Fact]
    public async Task A_later_import_scans_only_new_blocks_and_survives_a_damaged_cache()
    {
        var options = new LenderOptions { MaxLogRange = 100 };
        await _aave.ImportAsync(options, Cached(_aave.Node));
        _aave.Node.LatestBlock += 60;
        _aave.Node.Requests.Clear();

        var expected = ImportFiles.Format(await _aave.ImportAsync(options, Cached(_aave.Node)));

        Assert.Equal(2, CountRequests("eth_getLogs"));
        foreach (var file in Directory.GetFiles(_cache.Path))
        {
            await File.WriteAllTextAsync(file, (await File.ReadAllTextAsync(file)).Replace("abc00271", "abc00999"));
        }

        Assert.Equal(expected, ImportFiles.Format(await _aave.ImportAsync(options, Cached(_aave.Node))));
    }

    [Fact]
    public async Task Logs_that_a_provider_omitted_before_an_interruption_are_read_again()
    {
        using var stop = new CancellationTokenSource();
        var omitting = new LimitingProxy(_aave.Node)
        {
            MaxLogs = 1, OnRequest = method => CancelIf(stop, method == "eth_call" && CountRequests("eth_getLogs") > 0),
        };
        await Assert.ThrowsAnyAsync<OperationCanceledException>(
            () => new AaveImporter(FakeAave.Pool, new()).RunAsync(Cached(omitting), stop.Token));

        var result = await _aave.ImportAsync(chain: Cached(_aave.Node));

        Assert.Equal(60, ImportedBook.Read(result).Accounts.Count);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_fixed_limit_on_ranges_wastes_few_requests_and_the_estimate_is_printed()
    {
        _aave.Node.LatestBlock = 2_000_149;
        var messages = new List<string>();
        var logRequests = 0;
        var proxy = new LimitingProxy(_aave.Node)
        {
            MaxLogRange = 10_000, RejectEvery = int.MaxValue,
            OnRequest = method => logRequests += method == "eth_getLogs" ? 1 : 0,
        };

        await _aave.ImportAsync(chain: FakeNode.CreateOptions(proxy) with { OnMessage = messages.Add });

        Assert.InRange(logRequests, 200, 215);
        Assert.Contains(messages, message => message.Contains(" 199 ", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("https://node.invalid/v2/SECRETKEY123", HttpStatusCode.Unauthorized, ImportFailure.NotAllowed)]
    [InlineData("https://secretkey123.node.invalid/", HttpStatusCode.OK, ImportFailure.Unreachable)]
    [InlineData("https://node.invalid/?k=SECRET%4BEY123", HttpStatusCode.OK, ImportFailure.Unreachable)]
    [InlineData("https://u:" + "SECRETKEY123@node.invalid", HttpStatusCode.TooManyRequests, ImportFailure.Unreachable)]
    public async Task An_error_that_repeats_the_key_does_not_reveal_it(
        string url, HttpStatusCode status, ImportFailure expected)
    {
        var message = $"bad key SECRETKEY12 in {url}\u001b[2J";
        var handler = new Responder(_ => LimitingProxy.CreateError(-1, message, status));

        var error = await FailAsync(FakeNode.CreateOptions(handler, url));

        Assert.Equal(expected, error.Failure);
        Assert.DoesNotContain("secret", error.ToString(), StringComparison.OrdinalIgnoreCase);
        Assert.DoesNotContain('\u001b', error.Message);
    }

    [Fact]
    public async Task Words_in_the_endpoint_do_not_change_the_symbols()
    {
        var aave = new FakeAave(collaterals: ["WAVAX", "frxETH"]);

        var result = await aave.ImportAsync(chain: FakeNode.CreateOptions(aave.Node, "https://wavax.invalid/frxeth"));

        Assert.Equal(ImportFiles.Format(await aave.ImportAsync()), ImportFiles.Format(result));
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("Block range limit exceeded. Upgrade to an archive plan", HttpStatusCode.OK)]
    [InlineData("query returned more than 10000 results", HttpStatusCode.OK)]
    [InlineData("limit exceeded", HttpStatusCode.OK)]
    [InlineData("no backend is currently healthy to serve traffic", HttpStatusCode.ServiceUnavailable)]
    [InlineData("bad gateway", HttpStatusCode.BadGateway)]
    public async Task Any_rejection_of_a_wide_range_makes_it_narrower(string message, HttpStatusCode status)
    {
        using var node = new HttpMessageInvoker(new LimitingProxy(_aave.Node) { RejectEvery = int.MaxValue });
        var handler = new Responder(request =>
            node.SendAsync(request, default).Result is { IsSuccessStatusCode: true } response
                ? response
                : LimitingProxy.CreateError(-32000, message, status));

        var result = await _aave.ImportAsync(chain: FakeNode.CreateOptions(handler));

        Assert.Equal(60, ImportedBook.Read(result).Accounts.Count);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("")]
    [InlineData("<html>")]
    [InlineData("[]")]
    [InlineData("null")]
    [InlineData("{\"result\": null}")]
    [InlineData("{\"result\": \"0xzz\"}")]
    [InlineData("{\"result\": \"\"}")]
    [InlineData("{\"result\": 1e999}")]
    [InlineData("{\"result\": {\"number\": [], \"hash\": 5}}")]
    [InlineData("{\"result\": {}}")]
    [InlineData("{\"result\": [null, {\"topics\": [1, 2, 3]}]}")]
    [InlineData("{\"error\": [1]}")]
    [InlineData("{\"error\": {\"code\": {}, \"message\": null}}")]
    public async Task A_malformed_answer_to_any_method_gives_a_message_or_the_right_files(string body)
    {
        var expected = ImportFiles.Format(await _aave.ImportAsync());
        using var node = new HttpMessageInvoker(_aave.Node, disposeHandler: false);
        foreach (var method in _aave.Node.Requests.Distinct().ToList())
        {
            var handler = new Responder(request => GetMethod(request) == method
                ? new HttpResponseMessage { Content = new StringContent(body) }
                : node.SendAsync(request, default).Result);

            await AssertMessageOrAsync(FakeNode.CreateOptions(handler), files => Assert.Equal(expected, files));
        }
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_corrupted_word_in_any_result_gives_a_message_or_files_but_no_other_exception()
    {
        var aave = new FakeAave(borrowers: 2);
        using var node = new HttpMessageInvoker(aave.Node, disposeHandler: false);
        var words = new[] { "0", "7fffffe0", new('f', 32), new('f', 64) }.Select(digits => digits.PadLeft(64, '0'));
        foreach (var (word, position) in words.SelectMany(word => Enumerable.Range(0, 250).Select(at => (word, at))))
        {
            var remaining = position;
            var handler = new Responder(request =>
            {
                var response = node.SendAsync(request, default).Result;
                return GetMethod(request) == "eth_call" ? ReplaceWord(response, word, ref remaining) : response;
            });

            var error = await Record.ExceptionAsync(() => aave.ImportAsync(chain: FakeNode.CreateOptions(handler)));

            Assert.True(error is null or ImportException, $"word {position} = {word}: {error}");
        }
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("eth_getBlockByNumber", """{"result": null}""")]
    [InlineData("eth_getCode", """{"error": {"code": -32000, "message": "header not found"}}""")]
    [InlineData("eth_getCode", """{"result": "0x"}""")]
    [InlineData("eth_call", """{"result": "0x"}""")]
    [InlineData("eth_call", """{"error": {"code": -32000, "message": "missing trie node"}}""")]
    [InlineData("eth_getLogs", """{"error": {"message": "block range extends beyond current head block"}}""")]
    [InlineData("eth_getLogs", """{"result": []}""")]
    public async Task A_brief_fault_from_any_request_on_does_not_change_the_files(string method, string body)
    {
        const int Faults = 4;
        var aave = new FakeAave(borrowers: 2);
        aave.Node.ChainId = 1;
        var expected = ImportFiles.Format(await aave.ImportAsync());
        using var node = new HttpMessageInvoker(aave.Node, disposeHandler: false);

        foreach (var first in Enumerable.Range(0, aave.Node.Requests.Count(name => name == method)))
        {
            var position = -first;
            var handler = new Responder(request => GetMethod(request) == method && ++position is > 0 and <= Faults
                ? new HttpResponseMessage { Content = new StringContent(body) }
                : node.SendAsync(request, default).Result);

            Assert.Equal(expected, ImportFiles.Format(await aave.ImportAsync(chain: FakeNode.CreateOptions(handler))));
        }
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(1, true, 0, 998)]
    [InlineData(1, true, 999, 999)]
    [InlineData(1, false, 0, 1000)]
    [InlineData(31_337, true, 0, 1000)]
    public async Task A_live_chain_is_read_behind_its_head_but_not_before_an_earlier_import(
        int chainId, bool isLive, int earlier, int expected)
    {
        _aave.Node.ChainId = chainId;
        _aave.Node.Timestamp = DateTimeOffset.UtcNow.AddDays(isLive ? 1 : -1).ToUnixTimeSeconds();
        var options = FakeNode.CreateOptions(_aave.Node) with { EarlierBlock = (chainId, earlier) };

        Assert.Equal(expected, (await _aave.ImportAsync(chain: options)).Block.Number);
    }

    [Fact]
    public async Task Logs_that_a_lagging_node_omits_are_read_again_without_losing_the_cache()
    {
        var options = new LenderOptions { MaxLogRange = 200 };
        _aave.Node.LatestBlock = 800;
        await _aave.ImportAsync(options, Cached(_aave.Node));

        // The cache then ends before block 750, and lacks the borrowers of the last 50 blocks.
        var file = Directory.GetFiles(_cache.Path).MaxBy(path => new FileInfo(path).Length)!;
        await File.WriteAllLinesAsync(file, (await File.ReadAllLinesAsync(file))[..^1]);
        using var node = new HttpMessageInvoker(_aave.Node, disposeHandler: false);
        var logRequests = 0;
        var handler = new Responder(request => GetMethod(request) == "eth_getLogs" && ++logRequests <= 2
            ? new HttpResponseMessage { Content = new StringContent("""{"result": []}""") }
            : node.SendAsync(request, default).Result);

        var result = await _aave.ImportAsync(options, Cached(handler));

        Assert.Equal((60, 3), (ImportedBook.Read(result).Accounts.Count, logRequests));
    }

    private static HttpResponseMessage ReplaceWord(HttpResponseMessage response, string word, ref int position)
    {
        var answer = JsonNode.Parse(response.Content.ReadAsStream())!;
        var data = (string?)answer["result"] ?? "0x";
        var count = (data.Length - 2) / word.Length;
        if (position >= 0 && position < count)
        {
            var start = 2 + position * word.Length;
            answer["result"] = data.Remove(start, word.Length).Insert(start, word);
        }

        position -= count;
        return new HttpResponseMessage { Content = new StringContent(answer.ToJsonString()) };
    }

    private static string GetMethod(HttpRequestMessage request) =>
        (string)JsonNode.Parse(request.Content!.ReadAsStringAsync().Result)!["method"]!;

    private static void CancelIf(CancellationTokenSource stop, bool condition)
    {
        if (condition)
        {
            stop.Cancel();
            stop.Token.ThrowIfCancellationRequested();
        }
    }

    private LimitingProxy CreateProxy(Action<string> onRequest) =>
        new(_aave.Node) { RejectEvery = int.MaxValue, OnRequest = onRequest };

    private int CountRequests(string method) => _aave.Node.Requests.Count(name => name == method);

    private ChainOptions Cached(HttpMessageHandler handler) =>
        FakeNode.CreateOptions(handler) with { CacheFolder = _cache.Path };

    private Task<ImportException> FailAsync(ChainOptions options) =>
        Assert.ThrowsAsync<ImportException>(() => _aave.ImportAsync(chain: options));

    private async Task AssertMessageOrAsync(ChainOptions options, Action<SortedDictionary<string, string>> assert)
    {
        try
        {
            assert(ImportFiles.Format(await _aave.ImportAsync(chain: options)));
        }
        catch (ImportException e)
        {
            Assert.DoesNotContain('\n', e.Message);
        }
    }

    private sealed class Responder(Func<HttpRequestMessage, HttpResponseMessage> respond) : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken) => Task.FromResult(respond(request));
    }
}
