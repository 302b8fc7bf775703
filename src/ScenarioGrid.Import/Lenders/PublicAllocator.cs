using System.Numerics;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Rpc;

namespace ScenarioGrid.Import.Lenders;

/// <summary>Morpho's Public Allocator, through which any account can move a vault's deposits between markets.</summary>
/// <remarks>
/// <code>
/// inflow of a vault = min(maxIn, the vault's supply cap - its deposit in the market)
/// </code>
/// <para>
/// This is an estimate. A vault may have less to withdraw from its other markets, and its curator can raise both caps.
/// Source: PublicAllocator.sol (reallocateTo) and MetaMorpho.sol (reallocate).
/// </para>
/// </remarks>
internal sealed class PublicAllocator
{
    /// <summary>The most blocks whose state a pruned node keeps (assumed). Reth keeps about 10,000.</summary>
    private const long MaxPrunedHistory = 1_000_000;

    /// <summary>The deployments by chain id. Source: addresses.js of @morpho-org/morpho-ts 2.8.0.</summary>
    private static readonly Dictionary<long, string> Deployments = new()
    {
        [1] = "0xfd32fA2ca22c76dD6E550706Ad913FC6CE91c75D",
        [10] = "0x0d68a97324E602E02799CD83B42D337207B40658",
        [130] = "0xB0c9a107fA17c779B3378210A7a593e88938C7C9",
        [137] = "0xfac15aff53ADd2ff80C2962127C434E8615Df0d3",
        [8453] = "0xA090dD1a701408Df1d4d0B85b716c87565f90467",
        [42_161] = "0x769583Af5e9D03589F159EbEC31Cc2c23E8C355E",
    };

    private readonly ChainReader _chain;
    private readonly Address _morpho;

    private PublicAllocator(ChainReader chain, Address morpho, Address address)
    {
        _chain = chain;
        _morpho = morpho;
        Address = address;
    }

    public Address Address { get; }

    /// <summary>Returns the event that names each vault with flow caps.</summary>
    public static AccountEvent GetFlowCapsEvent(Address allocator) =>
        new(allocator, "SetFlowCaps(address,address,(bytes32,(uint128,uint128))[])", AccountTopic: 2);

    /// <summary>Returns the allocator of a Morpho contract, or null if none is given or known at the block.</summary>
    /// <exception cref="ImportException">The given contract is not an allocator of that Morpho contract.</exception>
    public static async Task<PublicAllocator?> FindAsync(ChainReader chain, Address morpho, Address? given)
    {
        Address? known = Deployments.TryGetValue(chain.Block.ChainId, out var text) ? Address.Parse(text) : null;
        if ((given ?? known) is not { } address)
        {
            return null;
        }

        // A vault also has MORPHO(), but no flow caps.
        var answers = await chain.CallAsync([new(address, "MORPHO()"), CreateFlowCapsCall(address, default, 0)]);
        if (answers.All(answer => answer.Succeeded) && answers[0].GetUnsigned() == (BigInteger)morpho)
        {
            return new PublicAllocator(chain, morpho, address);
        }

        return given is null ? null : throw new ImportException(ImportFailure.InvalidInput,
            $"--public-allocator: {address} is not a Public Allocator of the Morpho contract {morpho} on "
            + $"{chain.Block}; check the address");
    }

    /// <summary>Returns all vaults that have set flow caps, or null if the node cannot show that none is missing.
    /// </summary>
    /// <remarks>No total would reveal a missing vault, and a pruned node may answer an empty list for old logs. The
    /// logs are therefore trusted only if the node has the state from before the allocator's first block.</remarks>
    /// <param name="maxLogRange">The most blocks in one request for logs, or null to find the provider's limit.</param>
    public async Task<Address[]?> FindVaultsAsync(long? maxLogRange)
    {
        _chain.Options.OnMessage("searching for the vaults of the Public Allocator");

        // The cache under the default name may hold the answers of a pruned node.
        using var scan = new LogScan(_chain, GetFlowCapsEvent(Address), cacheName: "archived logs");
        try
        {
            return await scan.FindDeploymentAsync() is { } first && (first == 0 || await WasAbsentAsync(first - 1))
                ? [.. (await scan.RunAsync(first, maxLogRange)).Order()]
                : null;
        }
        catch (Exception e) when (e is ImportException or RpcRejectionException)
        {
            _chain.Options.OnMessage(e.Message);
            return null;
        }
    }

    /// <summary>Returns the vaults that can move deposits into a market, with the amounts in base units.</summary>
    /// <param name="vaults">The result of <see cref="FindVaultsAsync"/>.</param>
    /// <param name="market">The market.</param>
    /// <param name="id">Its id.</param>
    public async Task<(Address Vault, BigInteger Units)[]> ReadInflowsAsync(
        Address[] vaults, MorphoMarket market, BigInteger id)
    {
        var flowCaps = await _chain.CallAsync(vaults.Select(vault => CreateFlowCapsCall(Address, vault, id)), "vaults");
        var open = vaults.Zip(flowCaps, (vault, caps) => (Vault: vault, MaxIn: caps.GetUnsigned(0, 128)))
            .Where(flow => flow.MaxIn > 0).ToArray();

        var states = await _chain.CallForEachAsync(open, flow =>
        [
            new(flow.Vault, "isAllocator(address)", Address),
            new(flow.Vault, "config(bytes32)", id),
            new(_morpho, "position(bytes32,address)", id, flow.Vault),
        ]);
        var inflows = open.Zip(
            states, (flow, state) => (flow.Vault, Units: BigInteger.Min(flow.MaxIn, GetRoom(market, state))));
        return [.. inflows.Where(inflow => inflow.Units > 0)];
    }

    /// <summary>Returns true if the node has the state of a block, and the allocator is not in it.</summary>
    /// <remarks>Some nodes answer "no code" for state that they lack, so a recent block counts only if an older
    /// contract has code in it.</remarks>
    private async Task<bool> WasAbsentAsync(long block)
    {
        var node = _chain.Node;
        var hasState = _chain.Block.Number - block > MaxPrunedHistory
            || await node.HasCodeAsync(_morpho, block) || await node.HasCodeAsync(ChainReader.Multicall, block);
        return hasState && !await node.HasCodeAsync(Address, block, doubtsEmpty: !_chain.Block.IsOnDevelopmentChain);
    }

    private static ContractCall CreateFlowCapsCall(Address allocator, Address vault, BigInteger id) =>
        new(allocator, "flowCaps(address,bytes32)", vault, id);

    /// <summary>Returns the room under a vault's supply cap, or 0 if the allocator cannot use it.</summary>
    /// <remarks>Any contract can set flow caps for itself, so one that is no vault must not fail the import.</remarks>
    private static BigInteger GetRoom(MorphoMarket market, CallResult[] state)
    {
        var isUsable = state[0].Succeeded && state[1].Succeeded && !state[0].GetUnsigned().IsZero;
        return isUsable ? state[1].GetUnsigned() - market.ToDeposit(state[2].GetUnsigned()) : BigInteger.Zero;
    }
}
