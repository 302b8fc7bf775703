using System.Security.Cryptography;

namespace ScenarioGrid.Import.Chains;

/// <summary>The results of calls at one block, from which an interrupted import resumes.</summary>
/// <remarks>Each line has the block's hash, followed by pairs of a call's key and its result.</remarks>
internal sealed class CallCache : IDisposable
{
    private const int KeyBytes = 16;

    private readonly CacheFile _file;
    private readonly string _blockHash;
    private readonly Dictionary<string, byte[]> _results = [];

    /// <summary>Opens the cache of a contract's import, and discards the results of any other block.</summary>
    public CallCache(string? folder, PinnedBlock block, string subject)
    {
        _file = new CacheFile(folder, $"calls {block.ChainId} {subject}");
        _blockHash = block.Hash;
        var pairs = _file.Read().Where(line => line[0] == block.Hash).SelectMany(line => line.Skip(1).Chunk(2));
        foreach (var pair in pairs)
        {
            if (pair is [var key, var text] && Hex.ParseBytes(text) is { } result)
            {
                _results[key] = result;
            }
        }

        if (_results.Count == 0)
        {
            _file.Clear();
        }
    }

    public int Count => _results.Count;

    public byte[]? Find(ContractCall call) => _results.GetValueOrDefault(GetKey(call));

    public void Add(IEnumerable<ContractCall> calls, IEnumerable<byte[]> results)
    {
        List<string> words = [_blockHash];
        foreach (var (key, result) in calls.Select(GetKey).Zip(results))
        {
            _results[key] = result;
            words.AddRange(key, Hex.FormatBytes(result));
        }

        _file.Append(words);
    }

    public void Clear()
    {
        _results.Clear();
        _file.Clear();
    }

    public void Dispose() => _file.Dispose();

    private static string GetKey(ContractCall call)
    {
        var hash = SHA256.HashData([.. Hex.ParseBytes(call.Target.ToString())!, .. call.Data]);
        return Convert.ToHexStringLower(hash, 0, KeyBytes);
    }
}
